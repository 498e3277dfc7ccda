// Wraps stdout and stderr for the CLI, and detects the terminal's size and whether it supports colours and redrawing.
import { styleText } from 'node:util';
import { resultWriter } from '../reserve-stdout.ts';

type Format = Parameters<typeof styleText>[0];

/** The output of a command: results go to stdout, messages and errors to stderr. */
export interface Terminal {
  out(text: string): void;
  err(text: string): void;
  /** Whether the output is an interactive terminal, so that lines can be redrawn. */
  readonly isLive: boolean;
  size(): { readonly rows: number; readonly columns: number };
  readonly style: (format: Format, text: string) => string;
}

const defaultRows = 24;
const defaultColumns = 80;

/**
 * Opens the terminal of this process. It keeps writing to the real streams even if they are intercepted later. `shown`
 * is the stream that people read, which determines colours and size. For `arpeggio run` that is stderr, because stdout
 * is reserved for the result.
 */
export function openTerminal(allowsColour: boolean, shown: 'stdout' | 'stderr' = 'stderr'): Terminal {
  const { stdout, stderr } = process;
  const displayStream = shown === 'stdout' ? stdout : stderr;
  // The reader may close the pipe early, as `head` does. That is not an error.
  for (const stream of [stdout, stderr]) stream.on('error', () => undefined);
  const out = resultWriter() ?? stdout.write.bind(stdout);
  const err = stderr.write.bind(stderr);
  const hasColours =
    allowsColour && displayStream.isTTY && displayStream.hasColors() && process.env['NO_COLOR'] === undefined;
  return {
    out: (text) => void out(text),
    err: (text) => void err(text),
    isLive: displayStream.isTTY && process.env['TERM'] !== 'dumb' && process.env['CI'] === undefined,
    size: () => ({ rows: displayStream.rows || defaultRows, columns: displayStream.columns || defaultColumns }),
    style: (format, text) => (hasColours ? styleText(format, text, { validateStream: false }) : text),
  };
}
