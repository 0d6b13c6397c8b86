/**
 * Leaves KaTeX’s fonts as WOFF2 alone, which every browser that runs this site reads: the older formats would
 * add 40 files to it that nobody fetches.
 *
 * @returns {import('vite').Plugin}
 */
export function formulaStyles() {
  return {
    name: 'lockstep:formula-styles',
    enforce: 'pre',
    transform: {
      filter: { id: /\/katex\/dist\/katex\.css/ },
      handler(code) {
        return { code: code.replace(/,\s*url\([^)]*\.(?:woff|ttf)\)\s*format\([^)]*\)/g, ''), map: null };
      },
    },
  };
}
