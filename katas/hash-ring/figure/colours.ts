const colours = ['blue', 'orange', 'green', 'purple', 'sky', 'vermilion', 'yellow'];

/** The colour of the node with this name, as a CSS custom property; letters go with it everywhere. */
export const colourProperty = (node: string): string | undefined => {
  const name = colours[node.charCodeAt(0) - 65];
  return name && `--fig-${name}`;
};

/** The same as a CSS value. The eighth node and what belongs to nobody have the text's own colour. */
export const cssColour = (node: string): string => {
  const property = colourProperty(node);
  return property ? `var(${property})` : 'var(--ink-soft)';
};
