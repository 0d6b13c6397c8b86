// Sucrase keeps its types apart from its files. These are its CommonJS files, which Node and bundlers can both load.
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
