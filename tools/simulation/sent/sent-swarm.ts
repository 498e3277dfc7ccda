import { canvasDefaults } from '#core/resources/queue-canvases.ts';
import { EngineCapacity } from '#operator/sent-canvases/engine-capacity.ts';
import type { Chance } from '../kernel/chance.ts';
import type { FaultKind } from '../kernel/faults.ts';
import { epochMs } from '../kernel/timeline.ts';
import { replaced } from '../replaced.ts';
import type { WrittenCanvas } from './written-canvases.ts';

/** What a world is like in which a Celery client sends canvases. */
export interface SentSwarm {
  readonly canvases: number;
  /** `canvases.workflowAfter` of the TaskQueue. Undefined: each canvas gets its Workflow at once. */
  readonly workflowAfterMs: number | undefined;
  readonly maxRunning: number | undefined;
  /** Stands for the default bound on live Workflows, which is too high for a world. Absent: the product's. */
  readonly usualPlaces?: number;
  /** The engine has no capacity until this virtual time, so small canvases that need it wait in the backlog. */
  readonly engineFullUntilMs: number;
  /** The pool does not say that its workers continue canvases, so the engine drives all. */
  readonly hasOldWorkers: boolean;
  /** How likely it is that a task has a callback, and that it has an errback. */
  readonly handlers: number;
  /** The canvases come at once and have wide groups, so together they want more than the window allows. */
  readonly isBurst: boolean;
  /** How likely it is that a task raises Celery's Retry. */
  readonly retries: number;
  /** The client sends these, and draws none. */
  readonly written?: readonly WrittenCanvas[];
  /** Whether canvases with given ids come from `arpeggio_celery`. Default: half of them do. */
  readonly asCelery?: boolean;
  /** How likely each of these is, for a canvas. */
  readonly direct: number;
  readonly clientIds: number;
  readonly failures: number;
  readonly cancels: number;
  readonly promotions: number;
}

interface Drawn {
  readonly strengths: Map<FaultKind, number>;
  readonly faultsEndMs: number;
}

/** So long that no task of a world takes it, whatever goes wrong. */
export const neverMs = 24 * 3_600_000;

/** Lowers the product's bounds, which no world would reach. The function that it returns brings them back. */
export function withLowBounds(sent: SentSwarm | undefined): () => void {
  const { usualPlaces, engineFullUntilMs = 0 } = sent ?? {};
  const restorePlaces = replaced(canvasDefaults as { maxRunning: number }, 'maxRunning', (real) => usualPlaces ?? real);
  const restoreCapacity = replaced(
    EngineCapacity.prototype,
    'admit',
    (admit) =>
      function (this: EngineCapacity, entry, nowMs, isFull) {
        return nowMs >= epochMs + engineFullUntilMs && admit.call(this, entry, nowMs, isFull);
      },
  );
  return () => {
    restorePlaces();
    restoreCapacity();
  };
}

/** The same faults, workers and servers, with canvases of a Celery client in place of a user's Workflows. */
export function withSentCanvases<Swarm extends Drawn>(chance: Chance, drawn: Swarm): Swarm {
  const sent: SentSwarm = {
    canvases: chance.between(1, 4),
    workflowAfterMs: chance.happens(0.15) ? undefined : chance.pick([1_000, 1_000, 5_000, neverMs, neverMs]),
    maxRunning: chance.pick([1, 100, 100]),
    engineFullUntilMs: chance.pick([0, 0, 4_000]),
    hasOldWorkers: chance.happens(0.1),
    handlers: chance.pick([0, 0.3]),
    direct: chance.pick([0, 0.5, 1]),
    clientIds: chance.pick([0, 0.5, 1]),
    failures: chance.pick([0, 0.3]),
    cancels: chance.pick([0, 0, 0.4]),
    promotions: chance.pick([0, 0.5]),
    retries: chance.pick([0, 0.2]),
    isBurst: false,
    ...(chance.happens(0.85) && { maxRunning: undefined }),
    ...(chance.happens(0.1) && { isBurst: true, canvases: 4, maxRunning: undefined }),
    ...(chance.happens(0.12) && { usualPlaces: 1, canvases: 4, maxRunning: undefined, workflowAfterMs: undefined }),
  };
  // A greedy task fails for good, and the other worlds judge a broker that is away for minutes.
  for (const kind of ['TaskGreedy', 'BrokerAway'] as const) drawn.strengths.delete(kind);
  const plain = { pool: undefined, escalation: undefined, crowd: undefined, reports: false, queueComesLate: false };
  return { ...drawn, ...plain, sent, workflows: 0, faultsEndMs: Math.min(drawn.faultsEndMs, 10_000) };
}
