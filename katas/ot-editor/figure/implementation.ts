/** The code under observation. It is untrusted, so its declared types are not relied on. */
export interface Implementation {
  server(text: string, broadcast: (change: unknown) => void): ServerLike;
  client(id: string, text: string, send: (submission: unknown) => void): ClientLike;
}

export interface ServerLike {
  readonly text: unknown;
  readonly revision: unknown;
  receive(submission: never): void;
  changesSince(revision: number): unknown;
}

export interface ClientLike {
  readonly text: unknown;
  readonly revision: unknown;
  edit(operation: never): void;
  receive(change: never): unknown;
  resend(): void;
}
