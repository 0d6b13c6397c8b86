/** What systems, editors and package managers leave in folders, and nobody has put there. */
const litter =
  /^(?:\..*|__MACOSX|node_modules|(?:eh)?thumbs\.db|desktop\.ini|~\$.*|#.*#|.*~|.*\.(?:bak|orig|sw[a-p]|tmp))$/i;

/** Whether a file, or a folder on its way, is of no meaning. */
export const isLitter = (path: string): boolean => path.split('/').some((part) => litter.test(part));
