/** A file of the site, as a build left it. */
export interface SiteFile {
  url: string;
  /** Changes with what is in it. */
  revision: string;
  bytes: number;
}

/** The list of all files of a build. */
export const listName = 'files.json';
