import type { MediaFile } from 'lockstep/lab';

export type Quality = '360p' | '720p' | '1080p';

export interface Api {
  /**
   * Starts an upload, and returns a unique ID for the video. If `uploadUrl` is an object store's upload URL, the client
   * sends the file there. If it is null, the client passes the file to `complete`. Some clients give up and do neither.
   * Others take up to 12 hours. A channel's name and a title can be any text, with any punctuation.
   */
  create(input: { channel: string; title: string }): Promise<{ id: string; uploadUrl: string | null }>;
  /**
   * Ends an upload, which is accepted when this succeeds. `file` is null if the client has sent it to the upload URL.
   * A client may send the file and this request again: concurrently, or even weeks after the video has been listed.
   */
  complete(input: { id: string; file: MediaFile | null }): Promise<void>;
  /** The channel's ten newest playable videos, newest first by the time of `create`. */
  list(input: { channel: string }): Promise<{ id: string; title: string }[]>;
  /** The title and a download URL for each rendition, or null while any is missing. Uploaders call it early, too. */
  watch(input: { id: string }): Promise<{ title: string; urls: Record<Quality, string> } | null>;
}

export interface ThirdParties {
  encoder: {
    /** Makes one rendition of an uploaded file. It takes about 200 ms for 360p, 400 ms for 720p and 600 ms for 1080p. */
    encode(input: { file: MediaFile; quality: Quality }): Promise<MediaFile>;
  };
}
