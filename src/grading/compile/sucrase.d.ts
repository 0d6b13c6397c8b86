// Sucrase ships its types in a separate folder. This maps them to its CommonJS files, which both Node and
// bundlers can load.
declare module 'sucrase/dist/index.js' {
  export * from 'sucrase';
}
declare module 'sucrase/dist/parser/index.js' {
  export * from 'sucrase/dist/types/parser/index.js';
}
declare module 'sucrase/dist/parser/tokenizer/index.js' {
  export * from 'sucrase/dist/types/parser/tokenizer/index.js';
}
declare module 'sucrase/dist/parser/tokenizer/types.js' {
  export * from 'sucrase/dist/types/parser/tokenizer/types.js';
}
