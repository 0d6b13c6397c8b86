// For the linter, which cannot read Astro components. `astro check` resolves the real files.
declare module '*.astro' {
  const component: import('astro/runtime/server/index.js').AstroComponentFactory;
  export default component;
}
