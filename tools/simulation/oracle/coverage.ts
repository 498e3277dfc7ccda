// Measures the coverage of the simulation: which events occurred in which states. A pair that never occurs in many
// seeds is a part of the engine that was never tested.
import { faultKinds } from '../kernel/faults.ts';

/** Counts the pairs of state and event in one world. */
export class Coverage {
  readonly counts = new Map<string, number>();

  add(state: string, event: string): void {
    const pair = pairOf(state, event);
    this.counts.set(pair, (this.counts.get(pair) ?? 0) + 1);
  }
}

/**
 * The event for an attempt whose worker or message is lost. It gets a further attempt, which may be sent in the same
 * change.
 */
export const lostAttempt = 'a further attempt';

/** The state of a retry that goes to a different queue than its task. */
export const escalated = 'Escalated';

/** The state of a canvas that has a record, and the faults that must occur during one. */
export const drivenRun = 'Worker-driven run';
export const drivenRunFaults: readonly string[] = [
  ...[
    'OperatorCrash',
    'OperatorPause',
    'TwoLeaders',
    'AnswerLost',
    'RequestLost',
    'MessageVanishes',
    'MessageRepeated',
  ],
  ...['WorkerDiesBeforeResult', 'WorkerDiesBeforeAck', 'RedisRestart', 'RedisFull', 'RedisWiped', 'RedisFailover'],
];

/** The state of a pod that was running tasks when it had to stop, and the two events that may follow. */
export const busyPod = 'Busy pod';
export const finishedItsTasks = 'Finished its tasks';
export const requeuedItsTasks = 'Its tasks went back';

/** How many busy pods had to stop, and how many of them finished their tasks. */
export function countStoppedBusyPods(coverage: Readonly<Record<string, number>>): {
  readonly all: number;
  readonly done: number;
} {
  const sum = (event: string): number =>
    Object.entries(coverage).reduce((count, [pair, times]) => count + (pair.endsWith(` × ${event}`) ? times : 0), 0);
  const done = sum(finishedItsTasks);
  return { all: done + sum(requeuedItsTasks), done };
}

const rareEnds = ['drained', 'preempted', 'on a spot node that was lost'] as const;

/** The events that must be covered for each state of a task, pod, pool or queue. */
const expected: Readonly<Record<string, readonly string[]>> = {
  Waiting: ['Published', 'Scheduled', 'PassedOver', 'Failed'],
  Scheduled: ['Published', 'Failed', 'Continued'],
  Published: ['Running', 'Retrying', 'Succeeded', 'Failed', 'Continued', 'Cancelled', 'Scheduled', lostAttempt],
  Running: ['Retrying', 'Succeeded', 'Failed', 'Continued', 'Cancelled', 'Scheduled'],
  'Held back': ['Beside one as urgent', 'Beside a more urgent one'],
  'Broker away': ['Refused', 'Hangs', 'Full', 'Readonly'],
  [busyPod]: ['Asked to stop'],
  [`${busyPod} replaced by a rollout`]: [finishedItsTasks, requeuedItsTasks],
  ...Object.fromEntries(rareEnds.map((end) => [`${busyPod} ${end}`, [finishedItsTasks, requeuedItsTasks]])),
  Pool: ['Rolled out', 'Paused', 'Paused while busy', 'Leaves work to the next'],
  'Limited queue': ['Taken from'],
  'Weighted queues': ['Taken from'],
  'Idle pod': ['Asked to stop'],
  Task: ['Died with its neighbours', 'Given up', 'Cut off by three planned stops'],
  [drivenRun]: [
    ...['Sent by Client', 'Sent by Starter', 'Sent by Worker', 'Granted', 'Duplicate', 'TakenOver', 'Unrecorded'],
    ...['Ended in one trip', 'Declined in one trip'],
    ...['Owed a Workflow', 'In the backlog', 'Cancelled', 'Frozen', 'Finished'],
    ...drivenRunFaults,
  ],
  [escalated]: ['Sent', 'Held back'],
  Retrying: ['Running', 'Succeeded', 'Failed', 'Continued', 'Cancelled'],
};

/** A run with this many seeds covers all expected pairs. In a smaller one, `rarelyCovered` may be missing. */
export const SEEDS_FOR_FULL_COVERAGE = 50_000;

/** The pairs that occur in fewer than one of 500 seeds. */
export const rarelyCovered: ReadonlySet<string> = new Set([
  pairOf('Running', lostAttempt),
  pairOf('Retrying', 'Cancelled'),
  pairOf('Retrying', 'Continued'),
  pairOf('Scheduled', 'Continued'),
  ...['Unrecorded', 'RedisWiped', 'RedisFailover', 'RedisFull'].map((event) => pairOf(drivenRun, event)),
  pairOf('Pool', 'Paused while busy'),
  pairOf('Pool', 'Leaves work to the next'),
  ...rareEnds.flatMap((end) => [
    pairOf(`${busyPod} ${end}`, finishedItsTasks),
    pairOf(`${busyPod} ${end}`, requeuedItsTasks),
  ]),
]);

/** Lists the faults and the expected pairs that never occurred in a run of many seeds. */
export function findUncovered(
  faults: Readonly<Record<string, number>>,
  coverage: Readonly<Record<string, number>>,
): readonly string[] {
  const pairs = Object.entries(expected).flatMap(([state, events]) => events.map((event) => pairOf(state, event)));
  return [...faultKinds.filter((kind) => !(kind in faults)), ...pairs.filter((pair) => !(pair in coverage))];
}

function pairOf(state: string, event: string): string {
  return `${state} × ${event}`;
}
