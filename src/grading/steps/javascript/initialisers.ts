/** Gives steps to the code outside a function's body: the fields of a class, and the default values of parameters. */
import type { AnyNode, ClassBody, PropertyDefinition } from 'acorn';
import { tracerName } from '../job.ts';
import { entryAt, epilogue, frameContext, stepAt, type Context, type Wrapper } from './context.ts';
import { isConstructor, isDefinition, isGenerated, mayHaveEffect } from './syntax.ts';

/** The arguments are unknown until the function itself starts. */
const describe = `if(__frame.needsText)__frame.describe(void 0,['…']);`;
const runningFrame = `const __frame=${tracerName}.runningFrame();`;

export function initialiserWrapper(
  node: AnyNode,
  parent: AnyNode,
  around: Context,
  file: string,
): Wrapper | undefined {
  const { owner, fields = [] } = around;
  const isInBody = owner !== undefined && node.start >= owner.body.start;
  if (parent.type === 'ClassBody') {
    if (node.type === 'PropertyDefinition' && fields.includes(node))
      return fieldWrapper(node, parent, around, file);
    // A class outside a function is defined on import, which has no steps.
    return isInBody && isStaticCode(node) ? staticWrapper(node, parent, around) : undefined;
  }
  if (parent.type === 'PropertyDefinition' && !parent.static && node === parent.value && !isDefinition(node))
    return [
      `(()=>{${runningFrame}try{return(`,
      ')}catch(error){__frame.fail(error);__frame.leave();throw error}})()',
    ];
  const isDefault = owner && !isInBody && parent.type === 'AssignmentPattern' && node === parent.right;
  if (!isDefault || !mayHaveEffect(node)) return undefined;
  const step = stepAt(node, {
    ...around,
    locals: around.locals.filter(({ declaration }) => declaration.start < node.start),
  });
  return [
    `(()=>{${entryAt(node, around.ownerName, file, 'default')}${describe}try{${step};return(`,
    `)}${epilogue})()`,
  ];
}

/** All fields share one frame. Invisible fields around them enter it, take its steps, and leave it. */
function fieldWrapper(
  field: PropertyDefinition,
  { body }: ClassBody,
  around: Context,
  file: string,
): Wrapper {
  const { fields = [], className } = around;
  const kind = body.some(isConstructor) ? 'fields' : 'onlyFields';
  const frame = field === fields[0] ? entryAt(field, className, file, kind) + describe : runningFrame;
  const step = stepAt(field, { ...frameContext(fields, around), hasThis: true });
  const exit = field === fields.at(-1) ? `;#__end=${tracerName}.runningFrame().leave();` : '';
  return [`;#__step${field.start}=(()=>{${frame}${step}})();`, exit];
}

const isStaticCode = (member: AnyNode): boolean =>
  member.type === 'StaticBlock'
    ? !isGenerated(member)
    : member.type === 'PropertyDefinition' && member.static;

/** Static members run in the frame that defines the class, which then goes on in the class's first line. */
function staticWrapper(member: AnyNode, classBody: ClassBody, around: Context): Wrapper {
  const step = (node: AnyNode): string => `;static{${stepAt(node, { ...around, hasThis: false })}}`;
  return [step(member), member === classBody.body.findLast(isStaticCode) ? step(classBody) : ''];
}
