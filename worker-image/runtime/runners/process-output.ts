import type { Readable } from 'node:stream';

/** In characters. A longer line is forwarded although it has not ended. */
const MAX_LINE_LENGTH = 16_384;

/**
 * Line-buffers the stdout or stderr of a task process, so that the output of different processes does not interleave
 * within a line.
 */
export class ProcessOutput {
  readonly #onText: (text: string) => void;
  #partialLine = '';

  constructor(stream: Readable, onText: (text: string) => void) {
    this.#onText = onText;
    stream.setEncoding('utf8').on('data', (chunk: string) => {
      const text = this.#partialLine + chunk;
      const completeLength = text.lastIndexOf('\n') + 1;
      const end = text.length - completeLength > MAX_LINE_LENGTH ? text.length : completeLength;
      this.#partialLine = text.slice(end);
      if (end > 0) onText(text.slice(0, end));
    });
  }

  /** Forwards the incomplete last line, with a newline. */
  flush(): void {
    if (this.#partialLine !== '') this.#onText(`${this.#partialLine}\n`);
    this.#partialLine = '';
  }
}
