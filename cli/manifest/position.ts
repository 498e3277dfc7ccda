// Converts a character offset in a file to a line and column, for error messages.

/** A line and a column, both counted from 1 as in editors. */
export interface Position {
  readonly line: number;
  readonly column: number;
}

interface WithText {
  readonly text: string;
}

const lineStarts = new WeakMap<WithText, readonly number[]>();

/** Finds the position by binary search in the line starts, which are cached for each file. */
export function positionIn(file: WithText, offset: number): Position {
  const starts = lineStarts.getOrInsertComputed(file, () => startsOf(file.text));
  let line = 0;
  let after = starts.length;
  while (after - line > 1) {
    const middle = (line + after) >>> 1;
    if ((starts[middle] ?? 0) <= offset) line = middle;
    else after = middle;
  }
  return { line: line + 1, column: Math.max(0, offset - (starts[line] ?? 0)) + 1 };
}

function startsOf(text: string): readonly number[] {
  return [0, ...Array.from(text.matchAll(/\r\n|\n|\r/g), ({ 0: found, index }) => index + found.length)];
}
