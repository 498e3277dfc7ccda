import type { RunDisplay } from './run-display.ts';
import type { Terminal } from './terminal.ts';

/**
 * The display for `--quiet`. It shows neither the progress of a run nor task logs, and prints only the CLI's own
 * messages.
 */
export function quietDisplay(terminal: Terminal): RunDisplay {
  return {
    show: () => undefined,
    log: () => undefined,
    say: (text) => terminal.err(`${text}\n`),
    end: () => undefined,
  };
}
