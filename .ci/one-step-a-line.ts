// A lint rule against the forms that fold several steps into one line.

/** The parts of ESLint's rule API, which Oxlint implements, that our rules use. */
export interface RuleContext {
  filename: string;
  report: (problem: { node: unknown; message: string }) => void;
  sourceCode: { getText: (node: unknown) => string };
}

interface Tuple {
  elements: unknown[];
}

const declaredTuple = 'VariableDeclarator[id.type="ArrayPattern"]';
const voidBody = 'ArrowFunctionExpression > UnaryExpression[operator="void"]';

export const oneStepRule = {
  create(context: RuleContext) {
    const reporting = (message: string) => (node: unknown) => context.report({ node, message });
    const textsOf = ({ elements }: Tuple): string[] =>
      elements.filter(Boolean).map((element) => context.sourceCode.getText(element));

    function checkDeclaration(tuple: { elements: { type: string }[] }): void {
      if (tuple.elements.some(({ type }) => type === 'SpreadElement')) return;
      context.report({ node: tuple, message: 'Declare each value on its own line.' });
    }

    function checkAssignment(node: { left: Tuple; right: Tuple }): void {
      const values = textsOf(node.right);
      const isSwap = textsOf(node.left).every((target) => values.some((value) => value.startsWith(target)));
      if (!isSwap) context.report({ node, message: 'Assign each value on its own line.' });
    }

    return {
      ':not(ForStatement) > SequenceExpression': reporting('Write statements instead of a comma expression.'),
      [`${declaredTuple} > ArrayExpression`]: checkDeclaration,
      [`${declaredTuple} > TSAsExpression > ArrayExpression`]: checkDeclaration,
      'AssignmentExpression[left.type="ArrayPattern"][right.type="ArrayExpression"]': checkAssignment,
      // `void` before a call marks a promise that is not awaited.
      [`${voidBody} > :matches(AssignmentExpression, LogicalExpression, ConditionalExpression)`]: reporting(
        'Give the function a block with statements.',
      ),
    };
  },
};
