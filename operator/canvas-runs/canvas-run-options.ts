// The dependencies shared by the classes that manage CanvasRuns: runs of sent canvases that are stored in Redis and
// have no Workflow object.
import type { Log } from '#core/base/log.ts';
import type { Timers } from '#core/base/timers.ts';
import type { CanvasRunStore } from '#io/canvas-runs/canvas-run-store.ts';
import type { Config } from '../config.ts';
import type { ConnectionRegistry } from '../connections/connection-registry.ts';
import type { OpenConnection } from '../connections/connection-state.ts';
import type { EngineRegistry } from '../engine/registry/engine-registry.ts';
import type { RunHistory } from '../reporting/history/run-history.ts';
import type { Reflectors } from '../observed/reflectors.ts';
import type { PromotionDeps } from './promotion-steps.ts';

export interface CanvasRunOptions extends PromotionDeps {
  readonly reflectors: Pick<Reflectors, 'workflows' | 'taskQueues' | 'workerPools'>;
  readonly connections: Pick<ConnectionRegistry, 'get' | 'subscribe'>;
  readonly engines: Pick<EngineRegistry, 'engines' | 'get' | 'onOpen'>;
  readonly history: Pick<RunHistory, 'addAll'>;
  readonly config: Pick<Config, 'memoryBytes' | 'showResults' | 'historyUrl'>;
  readonly log: Log;
  /** Milliseconds since 1970. */
  readonly nowMs: () => number;
  readonly timers: Timers;
  readonly isLeading: () => boolean;
  readonly storeOn: (connection: OpenConnection) => Promise<CanvasRunStore>;
}
