// The context that every subcommand of `kubectl arpeggio` receives (cluster, terminal, arguments and options), and
// accessors for its options.
import type { Terminal } from '../show/terminal.ts';
import type { Cluster } from './cluster.ts';

/** One invocation of a `kubectl arpeggio` subcommand. */
export interface Invocation {
  readonly cluster: Cluster;
  readonly terminal: Terminal;
  /** The positional arguments after the name of the subcommand. */
  readonly words: readonly string[];
  readonly options: Readonly<Record<string, unknown>>;
  /** Aborted by Ctrl-C. */
  readonly signal: AbortSignal;
}

/** Runs a subcommand, and resolves to the exit code. Throws `Unusable` and `KubeError`. */
export type CommandHandler = (call: Invocation) => Promise<number>;

/** Returns the value of a string option. */
export function textOption({ options }: Pick<Invocation, 'options'>, name: string): string | undefined {
  const value = options[name];
  return typeof value === 'string' ? value : undefined;
}

export function isSet({ options }: Pick<Invocation, 'options'>, name: string): boolean {
  return options[name] === true;
}
