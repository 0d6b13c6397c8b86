/** The npm packages behind Node's modules have no types of their own. */
declare module 'assert/build/assert.js' {
  export { default } from 'node:assert';
}

declare module 'events/events.js' {
  export { default } from 'node:events';
}

declare module 'path-browserify' {
  export { default } from 'node:path';
}
