// The read position of the CLI's YAML scanner, and tests for YAML's classes of whitespace.

const tab = 0x09;
const space = 0x20;

/** The sentinel character code after the end of the text. A document cannot contain it. */
export const end = 0;

/** In YAML 1.1, NEL, LS and PS are line breaks as well as LF and CR. */
export function isBreak(code: number): boolean {
  return code === 0x0a || code === 0x0d || code === 0x85 || code === 0x2028 || code === 0x2029;
}

export function isBlank(code: number): boolean {
  return code === space || code === tab;
}

export function isBreakOrEnd(code: number): boolean {
  return code === end || isBreak(code);
}

export function isGap(code: number): boolean {
  return isBlank(code) || isBreakOrEnd(code);
}

/** A position in a document, which tracks its line and column. */
export class Cursor {
  readonly text: string;
  at = 0;
  line = 0;
  #lineStart = 0;

  constructor(text: string) {
    this.text = `${text}\0`;
    if (text.startsWith('\uFEFF')) this.at = this.#lineStart = 1;
  }

  get column(): number {
    return this.at - this.#lineStart;
  }

  /** Returns the code of the character at the cursor, or `ahead` characters after it. */
  code(ahead = 0): number {
    return this.text.charCodeAt(this.at + ahead);
  }

  /** Consumes and returns the match of a sticky (`y`) pattern at the cursor. */
  take(pattern: RegExp): RegExpExecArray | undefined {
    pattern.lastIndex = this.at;
    const found = pattern.exec(this.text) ?? undefined;
    this.at += found?.[0].length ?? 0;
    return found;
  }

  /** Consumes a line break, and returns its normalised form. */
  takeBreak(): string {
    const code = this.code();
    this.at += code === 0x0d && this.code(1) === 0x0a ? 2 : 1;
    this.#lineStart = this.at;
    this.line += 1;
    return code === 0x2028 || code === 0x2029 ? String.fromCharCode(code) : '\n';
  }

  /** Consumes and returns the rest of the line. */
  takeLine(): string {
    const start = this.at;
    while (!isBreakOrEnd(this.code())) this.at += 1;
    return this.text.slice(start, this.at);
  }

  /** Whether the cursor is at a document marker: `---` or `...` at the start of a line, followed by whitespace. */
  isAtMarker(): boolean {
    if (this.column !== 0) return false;
    const code = this.code();
    if (code !== 0x2d && code !== 0x2e) return false;
    return this.code(1) === code && this.code(2) === code && isGap(this.code(3));
  }
}
