import type { ObjectlessStore } from '#io/objectless/objectless-store.ts';
import type { SmallRunStore } from '#io/objectless/small-run-store.ts';
import type { EndsOptions } from './small-ends.ts';
import type { ExitsOptions } from './small-exits.ts';
import type { RollOptions } from './small-roll.ts';
import type { SmallRoutes } from './small-routes.ts';
import type { SmallRun } from './small-run.ts';

export interface SmallOptions
  extends
    Omit<EndsOptions, 'concluded' | 'namespaceUid'>,
    Pick<ExitsOptions, 'shelf' | 'hasRoom'>,
    Pick<RollOptions, 'smallMemory' | 'onFewer'> {
  readonly store: SmallRunStore & Pick<ObjectlessStore, 'namespaceUid'>;
  readonly routes: SmallRoutes;
  /** The revision with which this operator has taken the small runs over, and the ledger that it found. */
  readonly revision: string;
  readonly ledger: ReadonlyMap<string, number>;
  /** Makes a text that was never used before. */
  readonly newRevision: () => string;
  /** Gets the runs that were stored when the loop stopped. */
  readonly onClosed: (runs: readonly SmallRun[]) => void;
}
