import { Buffer } from 'node:buffer';
import { writeSync } from 'node:fs';
import process from 'node:process';

/** Standard output or standard error of the engine's process. */
export interface Output {
  /** Saves the stream's `write` as a fallback. Call it before any learner code is loaded. */
  captureStream(): void;
  write(text: string): void;
  /** Resolves when everything written has left the process. Returns `undefined` if nothing was queued. */
  flush(): Promise<void> | undefined;
}

/**
 * Writes synchronously to the file descriptor, so the text arrives even if the next statement never returns.
 * WebContainers have been reported to fail such writes with `EBADF`, so the stream is the fallback. Calls
 * `onBroken` if neither works.
 */
export function createOutput(name: 'stdout' | 'stderr', onBroken: () => void): Output {
  const descriptor = name === 'stdout' ? 1 : 2;
  let writeToStream: ((text: string, done: (error?: Error | null) => void) => void) | undefined;
  let useStream = false;
  let written: Promise<void> | undefined;

  /** Returns the text that could not be written. */
  const writeToDescriptor = (text: string): string => {
    let bytes = Buffer.from(text, 'utf8');
    while (bytes.length > 0) {
      try {
        bytes = bytes.subarray(writeSync(descriptor, bytes));
      } catch (error) {
        // EAGAIN means that the pipe is full: retry.
        if ((error as NodeJS.ErrnoException).code !== 'EAGAIN') return bytes.toString('utf8');
      }
    }
    return '';
  };

  return {
    captureStream() {
      writeToStream = process[name].write.bind(process[name]);
    },
    write(text) {
      const rest = useStream ? text : writeToDescriptor(text);
      if (rest === '') return;
      if (!writeToStream) return onBroken();
      // Switch permanently, so that a later write cannot overtake one that the stream has queued.
      useStream = true;
      written = new Promise((resolve) => writeToStream?.(rest, (error) => (error ? onBroken() : resolve())));
    },
    flush: () => written,
  };
}
