/** A version of a file. IDs can be any text. A file's is unique only within its folder, which has at most 200 files. */
export interface Version {
  file: string;
  version: number;
  /** Up to 30 chunks, in order. A hash can occur twice. A deleted file has none. */
  hashes: string[];
}

export interface Commit {
  folder: string;
  /** Unique. A device that sends this commit again, even weeks later or after `missing-chunks`, uses the same ID. */
  commitId: string;
  file: string;
  /** The version that the device has edited, or 0 for a new file. */
  baseVersion: number;
  hashes: string[];
}

export interface Api {
  /**
   * Which of these distinct chunks the device must upload, each with a URL from `objects.uploadUrl`. The device uses a
   * URL within a minute or never, and does not tell you which.
   */
  missingChunks(input: { folder: string; hashes: string[] }): Promise<{ hash: string; uploadUrl: string }[]>;
  /**
   * Creates version `baseVersion + 1`. It changes nothing if the file is no longer at `baseVersion` (`conflict`), or if
   * a chunk is not stored (`missing-chunks`). A repeat of a commit that has taken effect answers `committed`.
   */
  commit(input: Commit): Promise<'committed' | 'conflict' | 'missing-chunks'>;
  /**
   * The versions that were committed after a cursor, oldest first, and the cursor for the next request. A new device
   * starts at 0, and asks until it gets no changes. You may leave out versions that have been replaced.
   */
  changes(input: { folder: string; after: number }): Promise<{ changes: Version[]; cursor: number }>;
  /** A URL from `objects.downloadUrl` for a stored chunk, even before its commit. For any other chunk, it may be null. */
  locate(input: { folder: string; hash: string }): Promise<string | null>;
  /**
   * Deletes the folder's unused chunks, of which there are at most 1,000. A scheduler calls it from time to time, and
   * two calls can overlap.
   */
  collect(input: { folder: string }): Promise<void>;
}
