/** The messages between the kata's page, the frame that shows a program's pages, and such a page. */
import type { HttpResponse, HttpRequest } from '../../../../../shared/domain/http.ts';

/** A request that a program's page makes. `url` is absolute. */
export type PageRequest = Omit<HttpRequest, 'target'> & { url: string };

/** Where the user was on a page: the scroll offset, and the index of the focused control or -1. */
export interface PagePosition {
  scrollY: number;
  focusIndex: number;
}

/**
 * To the kata's page. It answers a `fetch` with a `FetchReply`. `beacons` brings a port for requests that need no answer.
 * With `left`, a script has tried to navigate.
 */
export type FromFrame =
  | { type: 'fetch'; request: PageRequest }
  | { type: 'navigate'; request: PageRequest; position: PagePosition }
  | { type: 'note'; text: string }
  | { type: 'beacons' }
  | { type: 'left' };

/** Undefined if the request would leave the program, or got no response. */
export type FetchReply = HttpResponse | undefined;

/** To the frame, which answers when it shows the page. `scripts` are the hashes of those that may run. */
export interface ShowPage {
  html: string;
  url: string;
  scripts: string[];
  position: PagePosition | undefined;
}

/** Sends a message, and waits for the reply. An opaque origin cannot be named as the target. */
export function ask<Reply>(target: Window, message: FromFrame | ShowPage): Promise<Reply> {
  const { port1, port2 } = new MessageChannel();
  target.postMessage(message, '*', [port2]);
  return new Promise((resolve) => {
    port1.onmessage = ({ data }: MessageEvent<Reply>) => {
      port1.close();
      resolve(data);
    };
  });
}

export const getRequest = (url: string): PageRequest => ({ method: 'GET', url, headers: [], body: '' });
