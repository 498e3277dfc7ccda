import type { BenchOptions } from './bench-options.ts';
import type { Bench } from './bench.ts';
import type { CeleryPeer } from './celery-peer.ts';

/** One line of the table. */
export type Figure = {
  readonly key: string;
  readonly what: string;
  readonly unit: 'µs' | 'ms' | 's' | '/s' | 'KiB' | 'MB' | '%' | '';
  readonly better: 'Lower' | 'Higher';
  /** The value to reach, in the figure's unit; absent where nothing was promised. */
  readonly target?: number;
  /** Shown below the table: facts that a reader needs to compare the figures. */
  readonly note?: string;
};

/** Values by the figure's key. */
export type Values = Readonly<Record<string, number>>;

/** Figures that come from one measurement. */
export type Row = {
  /** The name for `--only`. */
  readonly id: string;
  /** True for a row that takes minutes: it is measured only with `--scale` or when it is named. Default false. */
  readonly isHeavy?: true;
  readonly figures: (options: BenchOptions) => readonly Figure[];
  readonly ours: (bench: Bench) => Promise<Values>;
  /** Measures the same with native Celery; absent where Celery has no such feature. */
  readonly peer?: (peer: CeleryPeer) => Promise<Values>;
};
