import { canvasDefaults } from '#core/resources/queue-canvases.ts';
import type { Chance } from '../kernel/chance.ts';
import type { FaultKind } from '../kernel/faults.ts';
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
  /** The canvases come at once and have wide groups, so together they want more than the window allows. */
  readonly isBurst: boolean;
  /** How likely it is that a task raises Celery's Retry. */
  readonly retries: number;
  /** The client sends these, and draws none. */
  readonly written?: readonly WrittenCanvas[];
  /** How likely each of these is, for a canvas. */
  readonly givenIds: number;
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

/** Lowers the product's default to `usualPlaces`. The function that it returns brings it back. */
export function withUsualPlaces(sent: SentSwarm | undefined): () => void {
  return replaced(canvasDefaults as { maxRunning: number }, 'maxRunning', (real) => sent?.usualPlaces ?? real);
}

/** The same faults, workers and servers, with canvases of a Celery client in place of a user's Workflows. */
export function withSentCanvases<Swarm extends Drawn>(chance: Chance, drawn: Swarm): Swarm {
  const sent: SentSwarm = {
    canvases: chance.between(1, 4),
    workflowAfterMs: chance.happens(0.15) ? undefined : chance.pick([1_000, 1_000, 5_000, neverMs, neverMs]),
    maxRunning: chance.pick([1, 100, 100]),
    givenIds: chance.pick([0, 0.5, 1]),
    failures: chance.pick([0, 0.3]),
    cancels: chance.pick([0, 0, 0.4]),
    promotions: chance.pick([0, 0.5]),
    retries: chance.pick([0, 0.2]),
    isBurst: false,
    ...(chance.happens(0.3) && { maxRunning: undefined }),
    ...(chance.happens(0.1) && { isBurst: true, canvases: 4, maxRunning: undefined }),
    ...(chance.happens(0.12) && { usualPlaces: 1, canvases: 4, maxRunning: undefined, workflowAfterMs: undefined }),
  };
  // A greedy task fails for good, and the other worlds judge a broker that is away for minutes.
  for (const kind of ['TaskGreedy', 'BrokerAway'] as const) drawn.strengths.delete(kind);
  const plain = { pool: undefined, escalation: undefined, crowd: undefined, reports: false, queueComesLate: false };
  return { ...drawn, ...plain, sent, workflows: 0, faultsEndMs: Math.min(drawn.faultsEndMs, 10_000) };
}
