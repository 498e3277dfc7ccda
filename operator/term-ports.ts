import type { ResultStore } from '#io/results/result-store.ts';
import type { OpenConnection } from './connections/connection-state.ts';
import { readFromBroker, type DepthReader } from './depths/depth-reader.ts';
import { resultsOnRedis } from './engines/results-on-redis.ts';

/** How a term reaches brokers and Redis. The simulation has its own. */
export interface TermPorts {
  readonly readDepths: DepthReader;
  /** The time between two readings of depths. */
  readonly pollEveryMs: number;
  /** Where the states of canvases are stored for their clients. */
  readonly resultsOn: (connection: OpenConnection) => ResultStore;
}

export const realPorts: TermPorts = {
  readDepths: readFromBroker,
  // A burst of messages is noticed within this time. One reading costs only about 0.3 ms.
  pollEveryMs: 250,
  resultsOn: resultsOnRedis,
};
