/** The messages between the figure's nodes. */
export type Message =
  /** Worker to queue: requests a job. */
  | { readonly type: 'take' }
  /** Queue to worker: grants a lease on a job. */
  | { readonly type: 'task'; readonly id: number; readonly token: number; readonly until: number }
  /** Worker to printer: prints an invoice. */
  | { readonly type: 'print'; readonly id: number; readonly token: number }
  /** Printer to worker: whether the guard accepted the token. */
  | { readonly type: 'printed'; readonly id: number; readonly token: number; readonly ok: boolean }
  /** Worker to queue: acknowledges the job. */
  | { readonly type: 'finish'; readonly id: number; readonly token: number };
