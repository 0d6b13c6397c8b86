const colours = ['blue', 'orange', 'green', 'purple', 'sky', 'vermilion', 'yellow'];

/** The name of the CSS custom property for a node's colour. The colour is always shown with the node's letter. */
export const colourProperty = (node: string): string | undefined => {
  const name = colours[node.charCodeAt(0) - 65];
  return name && `--fig-${name}`;
};

/** A node's colour as a CSS value. The eighth node and unowned keys use the text colour. */
export const cssColour = (node: string): string => {
  const property = colourProperty(node);
  return property ? `var(${property})` : 'var(--ink-soft)';
};
