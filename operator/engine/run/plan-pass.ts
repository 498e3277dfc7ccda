// Combines the decision of one pass (decide-and-write cycle) over a run and the messages that backpressure allows into
// the one change that is written to Redis atomically.
import type { AdvanceRequest } from '#core/runs/workflow/state/advance.ts';
import type { Decision } from '#core/runs/workflow/decide/decide.ts';
import { maxListedDue } from '#core/runs/workflow/evaluate/due-tasks.ts';
import type { StoredFailure } from '#core/runs/workflow/publish/message.ts';
import { slotStateAt } from '#core/runs/workflow/state/slots.ts';
import type { UnfetchedTexts } from '#core/runs/workflow/state/unfetched-texts.ts';
import type { DueAttempt, DueAttempts } from '../backpressure/due-attempts.ts';
import { backlogChanges } from '../backpressure/backlog-changes.ts';
import { publicationsOf, type PublicationPorts, type PublishingRun } from './publication.ts';

/** What one pass of a run has to do. */
export interface PlannedPass {
  /** What the store is to write, all of it or nothing. */
  readonly changes: Pick<AdvanceRequest, 'records' | 'expansions' | 'backlogCounts' | 'publishes'>;
  readonly isEmpty: boolean;
  /** Failures that must be in the result store before the messages are published. */
  readonly prerequisites: readonly StoredFailure[];
  /** Client ids whose old results must be removed before the messages are published. */
  readonly clientIds: readonly string[];
  /** The attempts whose messages are among the changes. */
  readonly published: readonly DueAttempt[];
  /** Granted attempts that wait for texts from the store. They keep their permits. */
  readonly awaitingTexts: readonly DueAttempt[];
  /** Granted attempts that are not published for any other reason. Their permits are released. */
  readonly notSent: readonly DueAttempt[];
  /** Texts to fetch from the store for the next pass. */
  readonly needs: readonly UnfetchedTexts[];
  /** The state slots of tasks that must run again, because their results are needed and lost. */
  readonly runAgain: ReadonlySet<number>;
}

export interface PassInput {
  /** What follows from the observations. */
  readonly decision: Decision;
  readonly due: DueAttempts;
  /** The due attempts that backpressure allows to be published now. */
  readonly granted: readonly DueAttempt[];
  /** The backlog counts as last written: how many due attempts are held back, by queue. */
  readonly backlogCounts: ReadonlyMap<string, number>;
}

/** Builds the messages of the granted attempts, and the change of the run. */
export function planPass(
  run: PublishingRun & { readonly cancelTicks: number },
  { decision, due, granted, backlogCounts }: PassInput,
  ports: Omit<PublicationPorts, 'stranded'>,
): PlannedPass {
  const { newTag, storeClock } = ports;
  const stranded = run.cancelTicks === Infinity ? due.stranded : [...due.stranded, ...heldHandlers(run, due, granted)];
  const built = publicationsOf(run, granted, { stranded, newTag, storeClock });
  const { publishes, unpublished, prerequisites, clientIds, fetch } = built;
  const published = granted.filter((each) => !unpublished.has(each));
  const changes = {
    records: [...decision.records, ...built.records],
    expansions: decision.expansions,
    backlogCounts: backlogChanges(backlogCounts, due, published),
    publishes,
  };
  return {
    changes,
    isEmpty: Object.values(changes).every(({ length }) => length === 0),
    prerequisites,
    clientIds,
    published,
    awaitingTexts: [...fetch.keys()],
    notSent: [...unpublished].filter((each) => !fetch.has(each)),
    needs: [...decision.fetch, ...fetch.values()],
    runAgain: new Set([...decision.runAgain, ...built.runAgain]),
  };
}

/** The state slots of handlers that have just become due, and that backpressure holds. */
function heldHandlers({ view }: PublishingRun, due: DueAttempts, granted: readonly DueAttempt[]): readonly number[] {
  const grantedSlots = new Set(granted.map(({ at }) => at));
  return due
    .list(({ step }) => (step.role === 'Member' ? undefined : { left: maxListedDue }))
    .filter(({ at }) => slotStateAt(view.state.slots, at) === 'Waiting')
    .flatMap(({ at }) => (grantedSlots.has(at) ? [] : at));
}
