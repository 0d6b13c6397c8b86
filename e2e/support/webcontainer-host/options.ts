export interface HostOptions {
  /** `silent` serves a page that never responds; `rejecting` responds but fails to create a container. */
  behaviour?: 'normal' | 'silent' | 'rejecting';
  /** Emulates a terminal: input is echoed, lines end in CRLF, and output arrives in small chunks. */
  terminal?: boolean;
  /** Ignores `kill`, as WebContainers do while a process is in an endless loop. */
  ignoresKill?: boolean;
  /** Makes writes to descriptors 1 and 2 fail with `EBADF`, as has been reported of WebContainers. */
  badDescriptors?: boolean;
  /** The `node` executable to run. Defaults to this process's. */
  node?: string;
}
