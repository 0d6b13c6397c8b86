import { Buffer } from 'node:buffer';
import { writeSync } from 'node:fs';
import process from 'node:process';

/** Standard output or standard error of the engine's process. */
export interface Output {
  /** Keeps the stream's `write` for where the descriptor fails. To be called before any learner code is loaded. */
  captureStream(): void;
  write(text: string): void;
  /** Resolves when all that was written has left the process; `undefined` if it already has. */
  flush(): Promise<void> | undefined;
}

/**
 * Writes to the descriptor, which is synchronous: the text arrives even if the next statement never returns. WebContainers
 * have been reported to answer that with `EBADF`, so the stream is the fallback. `onBroken` is called if neither works.
 */
export function createOutput(name: 'stdout' | 'stderr', onBroken: () => void): Output {
  const descriptor = name === 'stdout' ? 1 : 2;
  let writeToStream: ((text: string, done: (error?: Error | null) => void) => void) | undefined;
  let useStream = false;
  let written: Promise<void> | undefined;

  /** Returns what the descriptor did not take. */
  const writeToDescriptor = (text: string): string => {
    let bytes = Buffer.from(text, 'utf8');
    while (bytes.length > 0) {
      try {
        bytes = bytes.subarray(writeSync(descriptor, bytes));
      } catch (error) {
        // A full pipe: try again.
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
      // For good: a later write must not overtake one that the stream has queued.
      useStream = true;
      written = new Promise((resolve) => writeToStream?.(rest, (error) => (error ? onBroken() : resolve())));
    },
    flush: () => written,
  };
}
