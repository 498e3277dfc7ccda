import type { WorkflowStatus } from '#core/resources/workflow/workflow-status.ts';

/** A run that is recorded before or after its end, in a certain state. */
export interface Stage {
  readonly name: string;
  readonly spec: object;
  /** The name of a gate that a task of the run must have called before the recording. */
  readonly calls?: string;
  /** Gates that are opened once the run has begun. */
  readonly opens?: readonly string[];
  /** A change of the spec, and the status at which it is made. */
  readonly asks?: { readonly when: (status: WorkflowStatus) => boolean; readonly spec: object };
  /** Whether the run has reached the state in which it is recorded. */
  readonly stands?: (status: WorkflowStatus) => boolean;
}

const gate = (name: string, more: object = {}) => ({ task: 'gate', args: [name], ...more });
const echo = { task: 'echo' };
const add = (...args: number[]) => ({ task: 'add', args });
const isScheduled = ({ steps = [] }: WorkflowStatus): boolean => steps.some(({ state }) => state === 'Scheduled');

/** Runs that begin while there is a worker. */
export const stagesWithWorker: readonly Stage[] = [
  { name: 'in-hand', spec: { chain: [gate('in-hand'), echo] }, calls: 'in-hand' },
  {
    name: 'in-map',
    spec: { chain: [{ map: { task: 'gate', over: ['map-1', 'map-2', 'map-3'] } }, echo] },
    opens: ['map-1'],
    stands: ({ done }) => done === 1,
  },
  {
    name: 'in-map-of-chains',
    spec: { chain: [{ map: { each: { chain: [{ task: 'gate' }, echo] }, over: ['each-1', 'each-2'] } }, echo] },
    opens: ['each-1'],
    stands: ({ done }) => done === 2,
  },
  {
    name: 'in-chord',
    spec: { chord: { header: [gate('chord-1'), gate('chord-2')], body: echo } },
    opens: ['chord-1'],
    stands: ({ done }) => done === 1,
  },
  {
    name: 'retrying',
    spec: { chain: [{ task: 'fickle', args: ['retrying'], retry: { backoff: '20s', jitter: false } }, echo] },
    stands: isScheduled,
  },
  {
    name: 'retried-by-worker',
    spec: { chain: [{ task: 'again', args: ['again'] }, echo] },
    stands: ({ steps = [] }) => steps.some(({ state }) => state === 'Retrying'),
  },
  {
    name: 'counting-down',
    spec: { chain: [add(1), { ...add(1), countdown: '30s' }] },
    stands: ({ nextDueAt }) => nextDueAt !== undefined,
  },
  {
    name: 'suspended',
    spec: { chain: [gate('suspended'), echo] },
    asks: { when: ({ running }) => running === 1, spec: { suspend: true } },
    opens: ['suspended'],
    stands: ({ state, done }) => state === 'Suspended' && done === 1,
  },
  {
    name: 'finalizing',
    spec: { ...add(1, 2), finally: [gate('finalizing')] },
    calls: 'finalizing',
  },
  {
    name: 'in-second-round',
    spec: { chain: [add(1), { task: 'fickle', args: ['second-1'] }, gate('second-2')] },
    asks: { when: ({ state }) => state === 'Failed', spec: { retryFailed: 1 } },
    opens: ['second-1'],
    calls: 'second-2',
  },
  {
    name: 'bounded',
    spec: { chain: [gate('bounded', { expires: '1h', timeLimit: '1h', waitLimit: '1h' }), echo], deadline: '2h' },
    calls: 'bounded',
  },
  { name: 'cancelling', spec: { chain: [gate('cancelling'), echo], finally: [echo] }, calls: 'cancelling' },
  { name: 'lost', spec: { chain: [add(1), gate('lost'), echo] }, calls: 'lost', stands: ({ done }) => done === 1 },
  {
    name: 'succeeded',
    spec: { chain: [add(1, 2), add(3)], link: [echo], ttlAfterFinished: '1h' },
    stands: ({ finishedAt }) => finishedAt !== undefined,
  },
  {
    name: 'failed',
    spec: { chain: [add(1), { task: 'fickle', args: ['failed'] }, echo], linkError: [echo] },
    stands: ({ finishedAt }) => finishedAt !== undefined,
  },
];

/** Runs that begin after the worker was killed. */
export const stagesWithoutWorker: readonly Stage[] = [
  { name: 'waiting', spec: { chain: [add(1), echo] }, stands: ({ steps = [] }) => steps[0]?.state === 'Queued' },
  {
    name: 'held-back',
    spec: { group: [add(1), add(2), add(3)], maxParallel: 1 },
    stands: ({ held }) => held === 2,
  },
  {
    name: 'with-prefix',
    spec: { chain: [{ ...add(1), queue: 'prefixed' }] },
    stands: ({ steps = [] }) => steps[0]?.state === 'Queued',
  },
  {
    name: 'in-outbox',
    spec: { chain: [{ ...add(1), queue: 'apart' }] },
    stands: ({ conditions }) => conditions?.[0]?.reason === 'ConnectionNotReady',
  },
];
