import { faultKinds } from '../kernel/faults.ts';

/** Which events met which states: a pair that never occurs in many seeds is a part of the engine that nobody tried. */
export class Coverage {
  readonly counts = new Map<string, number>();

  add(state: string, event: string): void {
    const pair = pairOf(state, event);
    this.counts.set(pair, (this.counts.get(pair) ?? 0) + 1);
  }
}

/** What becomes of an attempt whose worker or message is gone: another one, which may be sent in the same breath. */
export const lostAttempt = 'a further attempt';

/** A retry whose queue is another one than that of its task. */
export const escalated = 'Escalated';

/** A canvas that has a record, and the faults that must meet one. */
export const drivenRun = 'Worker-driven run';
export const strikingDrivenRuns: readonly string[] = [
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

/** A pod that ran tasks when it had to go, and what became of them. */
export const busyPod = 'Busy pod';
export const finished = 'Finished its tasks';
export const handedBack = 'Its tasks went back';

/** How many busy pods had to go, and how many of them finished what they ran. */
export function busyPodsGone(coverage: Readonly<Record<string, number>>): {
  readonly all: number;
  readonly done: number;
} {
  const sum = (event: string): number =>
    Object.entries(coverage).reduce((count, [pair, times]) => count + (pair.endsWith(` × ${event}`) ? times : 0), 0);
  const done = sum(finished);
  return { all: done + sum(handedBack), done };
}

const rareEnds = ['drained', 'preempted', 'on a spot node that was lost'] as const;

/** What a task may become from each state, and what may befall a pod. */
const expected: Readonly<Record<string, readonly string[]>> = {
  Waiting: ['Published', 'Scheduled', 'PassedOver', 'Failed'],
  Scheduled: ['Published', 'Failed', 'Continued'],
  Published: ['Running', 'Retrying', 'Succeeded', 'Failed', 'Continued', 'Cancelled', 'Scheduled', lostAttempt],
  Running: ['Retrying', 'Succeeded', 'Failed', 'Continued', 'Cancelled', 'Scheduled'],
  'Held back': ['Beside one as urgent', 'Beside a more urgent one'],
  'Broker away': ['Refused', 'Hangs', 'Full', 'Readonly'],
  [busyPod]: ['Asked to stop'],
  [`${busyPod} replaced by a rollout`]: [finished, handedBack],
  ...Object.fromEntries(rareEnds.map((end) => [`${busyPod} ${end}`, [finished, handedBack]])),
  Pool: ['Rolled out', 'Paused', 'Paused while busy', 'Leaves work to the next'],
  'Limited queue': ['Taken from'],
  'Weighted queues': ['Taken from'],
  'Idle pod': ['Asked to stop'],
  Task: ['Died with its neighbours', 'Given up', 'Cut off by three planned stops'],
  [drivenRun]: [
    ...['Sent by Client', 'Sent by Starter', 'Sent by Worker', 'Granted', 'Duplicate', 'TakenOver', 'Unrecorded'],
    ...['Owed a Workflow', 'In the backlog', 'Cancelled', 'Frozen', 'Finished'],
    ...strikingDrivenRuns,
  ],
  [escalated]: ['Sent', 'Held back'],
  Retrying: ['Running', 'Succeeded', 'Failed', 'Continued', 'Cancelled'],
};

/** So many seeds meet everything that is expected; in fewer, `rarelyMet` may be missing. */
export const SEEDS_THAT_MEET_ALL = 50_000;

/** Each occurs in fewer than one of 500 seeds. */
export const rarelyMet: ReadonlySet<string> = new Set([
  pairOf('Running', lostAttempt),
  pairOf('Retrying', 'Cancelled'),
  pairOf('Retrying', 'Continued'),
  pairOf('Scheduled', 'Continued'),
  ...['Unrecorded', 'RedisWiped', 'RedisFailover', 'RedisFull'].map((event) => pairOf(drivenRun, event)),
  pairOf('Pool', 'Paused while busy'),
  pairOf('Pool', 'Leaves work to the next'),
  ...rareEnds.flatMap((end) => [pairOf(`${busyPod} ${end}`, finished), pairOf(`${busyPod} ${end}`, handedBack)]),
]);

/** Of many seeds: the faults that never struck, and what never became of a state. */
export function neverMet(
  faults: Readonly<Record<string, number>>,
  coverage: Readonly<Record<string, number>>,
): readonly string[] {
  const pairs = Object.entries(expected).flatMap(([state, events]) => events.map((event) => pairOf(state, event)));
  return [...faultKinds.filter((kind) => !(kind in faults)), ...pairs.filter((pair) => !(pair in coverage))];
}

function pairOf(state: string, event: string): string {
  return `${state} × ${event}`;
}
