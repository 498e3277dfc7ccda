// The types that define a benchmark row. A row is one scenario: it declares the figures that it reports, and how to
// measure them on each side (Arpeggio, and the peers that it is compared with).
import type { AsynqPeer } from './asynq-peer.ts';
import type { BenchOptions } from './bench-options.ts';
import type { Bench } from './bench.ts';
import type { BullMqPeer } from './bullmq-peer.ts';
import type { CeleryPeer } from './celery-peer.ts';
import type { RayPeer } from './ray-peer.ts';
import type { MeasureRounds, Values } from './rounds.ts';
import type { TaskiqPeer } from './taskiq-peer.ts';

export type { Values } from './rounds.ts';

/** The other task queues with which Arpeggio is compared. */
export type Peers = {
  readonly Celery: CeleryPeer;
  readonly asynq: AsynqPeer;
  readonly BullMQ: BullMqPeer;
  readonly taskiq: TaskiqPeer;
  readonly 'Ray Data': RayPeer;
};

export type PeerName = keyof Peers;

export const peerNames: readonly PeerName[] = ['Celery', 'asynq', 'BullMQ', 'taskiq', 'Ray Data'];

/** One measured quantity, and one line of the results table. */
export type Figure = {
  readonly key: string;
  readonly what: string;
  readonly unit: 'µs' | 'ms' | 's' | '/s' | 'B' | 'KiB' | 'MB' | '%' | '×' | '';
  readonly better: 'Lower' | 'Higher';
  /** The value to reach at size 1, in the figure's unit. Absent if there is no target. */
  readonly target?: number;
  /** How many times better than the fastest of these peers Arpeggio should be. `--headline` selects such figures. */
  readonly ratioTarget?: { readonly times: number; readonly of: readonly PeerName[] };
  /** Shown below the table: facts that a reader needs to compare the figures. */
  readonly note?: string;
};

/** What a side receives in order to measure a row. */
export type MeasureOptions = {
  readonly measureRounds: MeasureRounds;
  /** False if only the figures with a `ratioTarget` are needed. */
  readonly isWhole: boolean;
};

export type PeerSides = {
  readonly [Name in PeerName]?: (peer: Peers[Name], measureOptions: MeasureOptions) => Promise<Values>;
};

/**
 * A scenario and its figures. It must scale its amounts and waits with `size.ts`, because the tests run it at a tiny
 * size.
 */
export type Row = {
  /** The name for `--only`. */
  readonly id: string;
  /** True for a row that takes minutes: it is measured only with `--scale` or when it is named. Default false. */
  readonly isHeavy?: true;
  readonly figures: (options: BenchOptions) => readonly Figure[];
  /** The same measurement for each peer that has such a feature. */
  readonly peers?: PeerSides;
} & (
  | { readonly ours: (bench: Bench, measureOptions: MeasureOptions) => Promise<Values> }
  /** For a row that needs no cluster and no operator. */
  | { readonly alone: (options: BenchOptions, measureOptions: MeasureOptions) => Promise<Values> }
);
