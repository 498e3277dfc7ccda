// Redraws a block of lines in place at the bottom of the terminal, with ANSI escape codes, to show live progress.
import { stripVTControlCharacters } from 'node:util';

const hideCursor = '\x1b[?25l';
const showCursor = '\x1b[?25h';

export interface LiveAreaOptions {
  readonly write: (text: string) => void;
  readonly columns: () => number;
}

/** A block of lines that each `draw` overwrites. The cursor is hidden until `end`. */
export class LiveArea {
  readonly #options: LiveAreaOptions;
  #drawnLines = 0;

  constructor(options: LiveAreaOptions) {
    this.#options = options;
    options.write(hideCursor);
  }

  /** Replaces the previous lines. The lines in `above` are printed once, above the block, and scroll away. */
  draw(lines: readonly string[], above: readonly string[] = []): void {
    const { write, columns } = this.#options;
    const width = columns();
    const back = this.#drawnLines === 0 ? '' : `\x1b[${this.#drawnLines}A\x1b[0J`;
    const drawn = lines.map((line) => truncate(line, width));
    write(`${back}${above.map((line) => `${line}\n`).join('')}${drawn.join('\n')}\n`);
    this.#drawnLines = lines.length;
  }

  /** Restores the cursor, and leaves the last lines on the screen. */
  end(): void {
    this.#options.write(showCursor);
  }
}

/**
 * Truncates a line to the terminal's width, which drops its colours. A wrapped line would make the next redraw start
 * too low.
 */
function truncate(line: string, columns: number): string {
  const plain = stripVTControlCharacters(line);
  return plain.length <= columns ? line : `${plain.slice(0, columns - 1)}…`;
}
