// The in-memory state of a live run, on which the engine decides: the state slot (8 bytes of state) of each task, the
// retained results and failures, and the layout of its maps.
import type { Signals } from '#core/runs/workflow/signals/signal.ts';
import type { Cancelled } from './advance.ts';
import type { ItemLocator } from './items.ts';
import type { RetainedText } from './unfetched-texts.ts';
import type { Slots } from './slots.ts';
import type { ExpandedMaps } from './expanded-map.ts';

/** Looks up the retained result or failure of a state slot. */
export interface RetainedTextLookup {
  get(slot: number): RetainedText | undefined;
}

/**
 * `kept` holds, by state slot, the results that something still needs, and failures
 * (`core/runs/workflow/state/failure.ts`). They are exactly as `advance` recorded them, and are never read again from
 * the result store.
 */
export interface RunState {
  readonly slots: Slots;
  readonly kept: RetainedTextLookup;
  readonly maps: ExpandedMaps;
  readonly cancelled: Cancelled;
  readonly signals?: Signals | undefined;
  /** When the run began, in epoch milliseconds by the Redis server's clock. The times in state slots count from it. */
  readonly begunAtMs: number;
  /** How far the Redis server's clock is ahead of cluster time. Default: 0. */
  readonly clockOffsetMs?: number | undefined;
  /**
   * Cache of the items of maps, by the state slot of the map. They can be derived from the other fields, but that is
   * slow.
   */
  readonly items: Map<number, ItemLocator>;
  /** Cache of the state slots of elements whose condition was true. */
  readonly admitted: Set<number>;
  /** Maximum length of a list of results, in characters. Default `limits.listBytes`. */
  readonly listCharacters?: number | undefined;
  /** There is a value store, and workers can read the retained results, so lists may have any size. */
  readonly hasValueStore?: boolean;
  /** Lists are passed by reference (`core/celery/values/list-parts.ts`). Only `orByReference` sets this, for one value. */
  readonly isByReference?: boolean;
}

/** When the run began in cluster time (`core/base/cluster-time.ts`). It converts between ticks and the times of users. */
export function clusterStartOf({
  begunAtMs,
  clockOffsetMs = 0,
}: Pick<RunState, 'begunAtMs' | 'clockOffsetMs'>): number {
  return begunAtMs - clockOffsetMs;
}
