// Intercepts the stdout and stderr of this process, so that a local run can separate the `console.log` output of tasks
// from its own output.

export type OutputStream = 'stdout' | 'stderr';

/**
 * Redirects everything written to stdout and stderr to `onLine`, line by line. Returns a function that restores the
 * streams.
 */
export function captureOutput(onLine: (stream: OutputStream, line: string) => void): () => void {
  const restore = (['stdout', 'stderr'] as const).map((stream) => {
    const target = process[stream];
    const write = target.write.bind(target);
    const lines = new LineBuffer((line) => onLine(stream, line));
    target.write = (chunk: Uint8Array | string, encoding?: unknown, done?: unknown): boolean => {
      lines.add(typeof chunk === 'string' ? chunk : Buffer.from(chunk).toString('utf8'));
      const call = typeof encoding === 'function' ? encoding : done;
      if (typeof call === 'function') queueMicrotask(call as () => void);
      return true;
    };
    return () => {
      lines.flush();
      target.write = write;
    };
  });
  return () => {
    for (const each of restore) each();
  };
}

/** Splits chunks of text into complete lines. */
class LineBuffer {
  readonly #onLine: (line: string) => void;
  #partialLine = '';

  constructor(onLine: (line: string) => void) {
    this.#onLine = onLine;
  }

  add(text: string): void {
    const lines = (this.#partialLine + text).split('\n');
    this.#partialLine = lines.pop() ?? '';
    for (const line of lines) this.#onLine(line);
  }

  flush(): void {
    if (this.#partialLine !== '') this.#onLine(this.#partialLine);
    this.#partialLine = '';
  }
}
