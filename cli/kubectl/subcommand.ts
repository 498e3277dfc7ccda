import type { Perform } from './call.ts';

/** One command of `kubectl arpeggio`. Its code is loaded when it is called, so that each starts quickly. */
export interface Subcommand {
  /** The name and what stands behind it, as commander reads it. */
  readonly usage: string;
  readonly summary: string;
  /** Flags as commander reads them, each with its description. One whose value ends in `...` may be repeated. */
  readonly options: readonly (readonly [flags: string, description: string])[];
  /** What completion offers behind it. Default: nothing. */
  readonly names?: 'workflow' | 'queue' | 'pool';
  readonly load: () => Promise<Perform>;
}
