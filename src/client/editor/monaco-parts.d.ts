// Parts of Monaco without declarations; they are imported only to have them at hand.
declare module 'monaco-editor/languages/definitions/typescript/typescript';
declare module 'monaco-editor/languages/features/typescript/tsMode';
