// The dependencies shared by the classes that start, check (audit) and move to the engine a connection's worker-driven
// runs (small canvases whose workers send each next step themselves). A scope lasts as long as the connection's engine
// is open.
import type { TaskQueue } from '#core/resources/task-queue/task-queue.ts';
import type { CanvasRunStore } from '#io/canvas-runs/canvas-run-store.ts';
import type { OpenConnection } from '../connections/connection-state.ts';
import type { LiveCanvasRuns } from '../canvas-runs/live-canvas-runs.ts';
import type { CanvasRunOptions } from '../canvas-runs/canvas-run-options.ts';
import { queuesOf } from '../observed/task-queues.ts';
import type { RunEngine } from '../engine/run-engine.ts';
import type { ReadingContext } from './translate-record.ts';

export interface AuditScope extends Pick<
  CanvasRunOptions,
  'reflectors' | 'connections' | 'history' | 'config' | 'log' | 'timers'
> {
  readonly connection: OpenConnection;
  readonly engine: RunEngine;
  readonly store: CanvasRunStore;
  readonly liveRuns: LiveCanvasRuns;
}

export function readingContextOf({ connection: { ref, broker }, reflectors }: AuditScope): ReadingContext {
  return { ref, queues: queuesOf(reflectors, ref), servesHighestFirst: broker.traits.servesHighestFirst };
}

export function canvasQueuesOf({ connection, reflectors }: AuditScope): readonly TaskQueue[] {
  return queuesOf(reflectors, connection.ref).filter(({ spec }) => spec.canvases !== undefined);
}
