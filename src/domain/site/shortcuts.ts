/** Keyboard shortcuts with their descriptions. */
export type KeyList = readonly (readonly [keys: string, what: string])[];

const leaveEditor = ['Esc, then Tab', 'Leave the editor'] as const;

/** The shortcuts of each kind of page, with Windows and Linux key names. */
export const pageKeys = {
  lesson: [
    ['←', 'The lesson before'],
    ['→', 'The next lesson'],
    ['Enter', 'In code that can be run: edit it'],
    ['Ctrl + Enter', 'In code that can be run: run it'],
    leaveEditor,
    ['Esc', 'Close the explanation of a term'],
  ],
  cards: [
    ['Space', 'Show the answer'],
    ['1 to 4', 'Rate it: again, hard, good, easy'],
    ['U', 'Take the last rating back'],
  ],
  kata: [
    ['Ctrl + Enter', 'Run your tests'],
    ['Ctrl + Shift + Enter', 'Submit to the hidden tests'],
    ['Ctrl + S', 'Format the file, and save'],
    ['F9', 'Next failed test; with Shift, the one before'],
    ['F8', 'Next problem in the code; with Shift, the one before'],
    leaveEditor,
    ['F1', 'All commands of the editor'],
  ],
} as const satisfies Record<string, KeyList>;

/** The shortcuts that work on every page. */
export const siteKeys: KeyList = [
  ['/', 'Search the site'],
  ['?', 'This list'],
];

/** Converts a shortcut to macOS notation: `Ctrl + Shift + Enter` becomes `⇧ ⌘ ↩`. */
export const toMacShortcut = (keys: string): string =>
  keys.startsWith('Ctrl')
    ? keys.replace('Ctrl + Shift +', '⇧ ⌘').replace('Ctrl +', '⌘').replace('Enter', '↩')
    : keys;
