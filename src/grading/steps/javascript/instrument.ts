import { parse, type AnyNode, type LabeledStatement, type Pattern } from 'acorn';
import MagicString from 'magic-string';
import type { Declaration } from '../../../domain/steps/recording.ts';
import { tracerName, tracerPackage } from '../job.ts';
import {
  childrenOf,
  definesPromiseMethod,
  ignoreTags,
  keyName,
  redeclaredIn,
  isComputedField,
  isFunction,
  isPromiseCallback,
  endsWithFields,
  isLoop,
  isGenerated,
  mentionsIn,
  nameOf,
  originOf,
  variablesOf,
} from './syntax.ts';
import type { FunctionNode, Variable } from './syntax.ts';

/** What surrounds a node. */
interface Context {
  /** Absent outside a function's body, where there are no steps. */
  owner?: FunctionNode | undefined;
  className?: string | undefined;
  /** The function's loops around the node, innermost last. */
  loops: AnyNode[];
  /** The labelled statements around it. */
  labelled: LabeledStatement[];
  hasThis: boolean;
  locals: Variable[];
  /** The variables of the enclosing functions. */
  captured: Variable[];
  /** The module's variables. A function shows only those that it mentions. */
  globals: Variable[];
  /** If set, it also shows those that may change. */
  showsState?: boolean;
  /** If set, `a.catch(f)` may depend on the identity of `f`. */
  hasOwnPromiseMethod?: boolean;
}

/** The code to insert before and after a node. */
type Wrapper = [before: string, after: string];

/**
 * Makes each function of a compiled module report its steps to a `TracedFrame`, which the code calls `__frame`. It only
 * inserts text, and no line break, so every line keeps its number.
 *
 * @throws SyntaxError
 */
export function instrument(code: string, file: string): string {
  return `const ${tracerName}=__loader.namespace('${tracerPackage}');${addSteps(code, parseModule(code), file, false)}`;
}

/** The same for a design's handlers, whose calls report their line to `lineTag`. */
export function instrumentHandlers(code: string, file: string, lineTag: string): string {
  const program = parseModule(code);
  ignoreTags(program, lineTag);
  return addSteps(code, program, file, true);
}

const parseModule = (code: string): AnyNode =>
  parse(code, { ecmaVersion: 'latest', locations: true, preserveParens: true });

function addSteps(code: string, program: AnyNode, file: string, showsState: boolean): string {
  const output = new MagicString(code);
  const visitChildren = (parent: AnyNode, around: Context): void => {
    for (const node of childrenOf(parent)) {
      if (isGenerated(node)) continue;
      const inside = contextIn(node, parent, around);
      const wrappers = around.owner ? wrappersOf(node, parent, around) : [];
      if (isComputedField(parent) && node === parent.value) wrappers.push(fieldWrapper(parent, around, file));
      for (const [before] of wrappers) output.appendLeft(node.start, before);
      if (node.type === 'ClassBody') output.appendLeft(node.start + 1, `/*${tracerName}*/`);
      if (isFunction(node)) output.appendLeft(node.body.start, prologue(node, parent, inside, file));
      if (isFunction(node)) renameRedeclared(node, output);
      visitChildren(node, inside);
      if (node.type === 'ClassBody' && endsWithFields(node))
        output.appendLeft(node.end - 1, closingField(node, around, file));
      if (isFunction(parent) && node.type === 'BlockStatement')
        output.appendLeft(node.end - 1, `;__frame.end(${node.loc?.end.line},${readers(node.end, inside)})`);
      if (isFunction(node)) output.appendLeft(node.end, epilogue);
      for (const [, after] of wrappers.toReversed()) output.appendLeft(node.end, after);
    }
  };
  const settings = { showsState, hasOwnPromiseMethod: definesPromiseMethod(program) };
  visitChildren(program, {
    ...settings,
    loops: [],
    labelled: [],
    hasThis: false,
    locals: [],
    captured: [],
    globals: variablesOf(program),
  });
  return output.toString();
}

/** A function's body becomes a `try` block, in which each function needs a name of its own. */
function renameRedeclared(node: FunctionNode, output: MagicString): void {
  for (const { id } of redeclaredIn(node)) {
    const suffix = `__${id.start}`;
    output.appendLeft(id.end, suffix);
    output.appendLeft(node.body.start + 1, `var ${id.name}=${id.name}${suffix};`);
  }
}

function contextIn(node: AnyNode, parent: AnyNode, around: Context): Context {
  const variables = variablesOf(node);
  if (node.type === 'ClassDeclaration' || node.type === 'ClassExpression')
    return { ...around, className: nameOf(node, parent) };
  if (node.type === 'LabeledStatement') return { ...around, labelled: [...around.labelled, node] };
  if (!isFunction(node)) {
    const loops = isLoop(node) ? [...around.loops, node] : around.loops;
    const owner = loops.length === 0 ? around.owner : undefined;
    return { ...around, loops, locals: [...around.locals, ...variables.map((each) => ({ ...each, owner }))] };
  }
  const mentions = new Set(mentionsIn(node));
  return {
    ...around,
    loops: [],
    owner: node,
    hasThis: parent.type === 'MethodDefinition' || mentions.has('this'),
    locals: variables.map((each) => ({ ...each, owner: node })),
    captured: [...around.captured, ...around.locals],
    globals: around.globals.filter(
      ({ name, mayChange }) => mentions.has(name) || (around.showsState && mayChange),
    ),
  };
}

/** The code for a function that reads the variables in scope at a position. Only a recorded call creates it. */
function readers(position: number, { hasThis, locals, captured, globals }: Context): string {
  const scopes: [Declaration['scope'], Variable[]][] = [
    ['local', locals],
    ['outer', captured],
    ['module', globals],
  ];
  const names = new Set([...locals, ...captured, ...globals].map(({ name }) => name));
  const fields = hasThis ? [`['this',()=>this,'local',0,0]`] : [];
  for (const [scope, variables] of scopes) {
    // A later variable shadows an earlier one, and an inner scope an outer one.
    const visible = new Map(variables.map((variable) => [variable.name, variable]));
    for (const { name, from, declaration, owner } of visible.values()) {
      const isShadowed = !names.delete(name);
      const hasValue = scope === 'local' ? from <= position : from < Infinity;
      // A parameter's default value is evaluated before the frame exists.
      const ownerId = owner && position >= owner.body.start ? `__id${owner.start}` : '';
      if (hasValue && !isShadowed)
        fields.push(
          `['${name}',()=>${name},'${scope}',${declaration.start},${declaration.loc?.start.line},${ownerId}]`,
        );
    }
  }
  return `__frame.isRecorded&&(()=>[${fields.join()}])`;
}

const stepAt = (node: AnyNode, context: Context, position = node.start): string =>
  `__frame.step(${node.loc?.start.line},${readers(position, context)})`;

function entryAt(node: AnyNode, name: string, file: string, kind: string): string {
  const site = JSON.stringify([name, file, node.loc?.start.line, kind]).slice(1, -1);
  return `const __frame=${tracerName}.enter(${site});`;
}

function prologue(node: FunctionNode, parent: AnyNode, { className }: Context, file: string): string {
  const kind = 'kind' in parent ? parent.kind : 'function';
  const name = (kind === 'constructor' ? className : nameOf(node, parent)) ?? 'anonymous';
  const isArrow = node.type === 'ArrowFunctionExpression';
  const receiver = isArrow || kind === 'constructor' ? 'void 0' : 'this';
  const texts = isArrow ? node.params.map(argumentOf).join() : '...__frame.print(arguments)';
  const describe = `if(__frame.needsText)__frame.describe(${receiver},[${texts}]);`;
  return `{${entryAt(node, name, file, kind)}const __id${node.start}=__frame.id;${describe}try`;
}

const epilogue = 'catch(error){__frame.fail(error);throw error}finally{__frame.leave()}}';

const fieldContext: Context = {
  hasThis: true,
  locals: [],
  captured: [],
  globals: [],
  loops: [],
  labelled: [],
};

/** An invisible last field, which ends the construction of a class that has no constructor. */
function closingField(body: AnyNode, { className = 'anonymous' }: Context, file: string): string {
  const end = `__frame.end(${body.loc?.end.line},${readers(body.end, fieldContext)})`;
  return `;#__end=(()=>{${entryAt(body, className, file, 'constructor')}try{${end}}${epilogue})();`;
}

/** Runs a field's initialiser in a frame of its own, as a part of the constructor's call. */
function fieldWrapper(field: AnyNode, { className = 'anonymous' }: Context, file: string): Wrapper {
  const entry = entryAt(field, className, file, 'field');
  const step = stepAt(field, fieldContext);
  return [
    `(()=>{${entry}if(__frame.needsText)__frame.describe(void 0,[]);try{${step};return(`,
    `)}${epilogue})()`,
  ];
}

/** The code for the text of an arrow function's argument. Of a destructured one, only the plainly named parts are known. */
function argumentOf(parameter: Pattern): string {
  if (parameter.type === 'Identifier') return `...__frame.print([${parameter.name}])`;
  if (parameter.type === 'AssignmentPattern') return argumentOf(parameter.left);
  if (parameter.type === 'RestElement' && parameter.argument.type === 'Identifier')
    return `...__frame.print(${parameter.argument.name})`;
  if (parameter.type !== 'ObjectPattern') return `'…'`;
  const parts = parameter.properties.flatMap((part) => {
    if (part.type !== 'Property' || part.computed || part.value.type !== 'Identifier') return [];
    return `${JSON.stringify(keyName(part.key))}+': '+__frame.print([${part.value.name}])+', '+`;
  });
  return `'{ '+${parts.join('')}'… }'`;
}

/** Outermost first. */
function wrappersOf(node: AnyNode, parent: AnyNode, context: Context): Wrapper[] {
  const wrappers = [
    controlWrapper(node, parent, context),
    statementWrapper(node, parent, context),
    continueWrapper(node, context),
    operandWrapper(node, parent, context),
    resumeWrapper(node),
  ];
  return wrappers.filter((wrapper) => wrapper !== undefined);
}

/** Gives each body braces, and each iteration of a loop a step, even if its body is empty. */
function controlWrapper(node: AnyNode, parent: AnyNode, context: Context): Wrapper | undefined {
  if (parent.type === 'IfStatement') return node === parent.test ? undefined : ['{', '}'];
  if (isFunction(parent) && parent.expression && node === parent.body)
    return [`{${stepAt(node, context)};return __frame.result(`, `${originArgument(node)})}`];
  if (!isLoop(parent)) return undefined;
  // The step comes before the loop's header changes a variable.
  const header = ('update' in parent && parent.update) || ('test' in parent && parent.test);
  if (node === header) return [`${stepAt(node, context)},`, ''];
  if (!('body' in parent) || node !== parent.body) return undefined;
  if (header) return ['{', '}'];
  const step = stepAt(parent, context, node.start);
  if (!isIteration(parent)) return [`{${step};`, '}'];
  const flag = continuesFlag(parent);
  return [`{let ${flag}=false;try{`, `;${flag}=true}finally{if(${flag})${step}}}`];
}

const isIteration = ({ type }: AnyNode): boolean => type === 'ForOfStatement' || type === 'ForInStatement';

/** The variable that says whether such a loop goes on to its next item, so that its header needs a step. */
const continuesFlag = (loop: AnyNode): string => `__continues${loop.start}`;

function continueWrapper(node: AnyNode, { loops, labelled }: Context): Wrapper | undefined {
  if (node.type !== 'ContinueStatement') return undefined;
  const target = labelled.findLast(({ label }) => label.name === node.label?.name);
  const loop = target ? loops.find(({ start }) => start > target.start) : loops.at(-1);
  return loop && isIteration(loop) ? [`{${continuesFlag(loop)}=true;`, '}'] : undefined;
}

/** The statements that do something themselves, before any of their parts has a step. */
const steppedStatement =
  /^(?:Expression|Return|Throw|Break|Continue|If|Switch|Labeled|For|ForIn|ForOf)Statement$|^ClassDeclaration$/;

function statementWrapper(node: AnyNode, parent: AnyNode, context: Context): Wrapper | undefined {
  // A label must directly precede its loop.
  if (parent.type === 'LabeledStatement') return undefined;
  const isDeclaration = node.type === 'VariableDeclaration' && !parent.type.startsWith('For');
  return isDeclaration || steppedStatement.test(node.type) ? [`${stepAt(node, context)};`, ''] : undefined;
}

/** Reports a value with which the function returns, is suspended or continues later. */
function operandWrapper(
  node: AnyNode,
  parent: AnyNode,
  { owner, hasOwnPromiseMethod }: Context,
): Wrapper | undefined {
  if (parent.type === 'ReturnStatement') {
    const isAwaited = owner?.async && owner.generator;
    return isAwaited
      ? [' __frame.pause(__frame.result((', ')))']
      : [' __frame.result((', `)${originArgument(node)})`];
  }
  // A parameter's default value is evaluated before the frame exists.
  const isInBody = owner !== undefined && node.start >= owner.body.start;
  const mayWrap = isInBody && (isFunction(node) || !hasOwnPromiseMethod);
  if (mayWrap && isPromiseCallback(node, parent)) return ['__frame.continuing(', ')'];
  const isDelegated = parent.type === 'YieldExpression' && parent.delegate;
  const isAwaitedLoop = parent.type === 'ForOfStatement' && parent.await && node === parent.right;
  if (isDelegated || isAwaitedLoop) return [' __frame.delegate(', ')'];
  return suspends(parent) ? [' __frame.pause(', ')'] : undefined;
}

function originArgument(result: AnyNode): string {
  const origin = originOf(result);
  return origin ? `,${JSON.stringify(origin)}` : '';
}

const suspends = ({ type }: AnyNode): boolean => type === 'AwaitExpression' || type === 'YieldExpression';

function resumeWrapper(node: AnyNode): Wrapper | undefined {
  if (!suspends(node)) return undefined;
  if (node.type === 'AwaitExpression') return ['__frame.awaited(', ')'];
  const lacksOperand = node.type === 'YieldExpression' && !node.argument;
  return ['__frame.resume(', lacksOperand ? ' __frame.pause())' : ')'];
}
