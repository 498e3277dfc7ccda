import type { CommandHandler, Invocation } from './invocation.ts';

/**
 * The definition of a `kubectl arpeggio` subcommand. Its implementation is imported only when it is invoked, to keep
 * startup fast.
 */
export interface Subcommand {
  /** The name and positional arguments, in commander's syntax. */
  readonly usage: string;
  readonly summary: string;
  /** The flags in commander's syntax, each with its help text. A flag whose value ends in `...` may be repeated. */
  readonly options: readonly (readonly [flags: string, description: string])[];
  /** The kind of object whose names shell completion offers as arguments. By default it offers none. */
  readonly names?: 'workflow' | 'queue' | 'pool';
  /** Whether it redraws a screen that has the notice about a missing operator. Others get it printed first. */
  readonly showsOperatorNotice?: boolean;
  /** Resolves to the output of an invocation that needs no kubeconfig, and to undefined for any other. */
  readonly runOffline?: (call: Pick<Invocation, 'words' | 'options' | 'terminal'>) => Promise<string | undefined>;
  readonly load: () => Promise<CommandHandler>;
}
