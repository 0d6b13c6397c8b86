/** The space between a number and its unit: `20 ms`, `99.9 %`, `3 GB`. */
const beforeUnit = /(?<=\d) (?=(?:%|[nµm]?s|min|h|[kKMGTPE]?i?B|[kMGT]?b|[kMG]Hz|k?m|kW|°C)(?![\p{L}\d]))/gu;

/** A plugin of the Markdown processor: no line ends between a number and its unit. */
export const joinedUnits = {
  name: 'joined-units',
  text(node: Readonly<Text>, context: Editor): void {
    const joined = joinUnits(node.value);
    if (joined !== node.value) context.setProperty(node, 'value', joined);
  },
};

interface Text {
  type: 'text';
  value: string;
}
interface Editor {
  setProperty(node: Readonly<Text>, key: 'value', value: string): void;
}

/** The text with a space that does not break between each number and its unit. */
export const joinUnits = (text: string): string => text.replace(beforeUnit, '\u00a0');
