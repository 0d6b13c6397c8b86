/** The files that an import of `path` may mean, in the order in which Vite tries them. */
export const candidatesFor = (path: string): string[] => {
  const stem = path.replace(/\/$/, '');
  const endings = ['.mjs', '.js', '.mts', '.ts', '.json'];
  return [
    stem,
    stem.replace(/\.([cm]?)js$/, '.$1ts'),
    ...endings.map((ending) => `${stem}${ending}`),
    ...endings.map((ending) => `${stem === '' ? '' : `${stem}/`}index${ending}`),
  ];
};
