// Maps each state of a run, task, queue, pool or pod to the icon, colour and label that the dashboard shows for it.

/** The colour class of a state. It shows whether the object needs attention, is progressing, or has ended. */
export type Tone = 'good' | 'bad' | 'busy' | 'held' | 'quiet';

/** The icon of a state. The icons are drawn in `parts/state-mark.tsx`. */
export type Shape = 'check' | 'cross' | 'ring' | 'disc' | 'square' | 'dash' | 'clock' | 'pause' | 'turn' | 'alert';

export interface StateSign {
  readonly shape: Shape;
  readonly tone: Tone;
  readonly word: string;
}

const sign = (shape: Shape, tone: Tone, word: string): StateSign => ({ shape, tone, word });

const signs: Readonly<Record<string, StateSign>> = {
  Succeeded: sign('check', 'good', 'Succeeded'),
  Failed: sign('cross', 'bad', 'Failed'),
  Lost: sign('cross', 'bad', 'Lost'),
  Continued: sign('cross', 'held', 'Failed, went on'),
  DeadlineExceeded: sign('cross', 'bad', 'Deadline exceeded'),
  DataLost: sign('cross', 'bad', 'Data lost'),
  Invalid: sign('cross', 'bad', 'Invalid'),
  SpecChanged: sign('cross', 'bad', 'Spec changed'),
  Cancelled: sign('square', 'quiet', 'Cancelled'),
  Restored: sign('square', 'quiet', 'Restored'),
  Skipped: sign('dash', 'quiet', 'Skipped'),
  PassedOver: sign('dash', 'quiet', 'Passed over'),
  NotListed: sign('dash', 'quiet', 'See the tab Tasks'),
  PerItem: sign('turn', 'quiet', 'For each item'),
  Running: sign('disc', 'busy', 'Running'),
  Active: sign('disc', 'busy', 'Running'),
  Finalizing: sign('disc', 'busy', 'Finalizing'),
  Cancelling: sign('square', 'busy', 'Cancelling'),
  Retrying: sign('turn', 'busy', 'Retrying'),
  Retried: sign('turn', 'held', 'Retried'),
  Rejected: sign('cross', 'bad', 'Rejected'),
  Revoked: sign('square', 'quiet', 'Revoked'),
  Requeued: sign('turn', 'quiet', 'Requeued'),
  Ignored: sign('dash', 'quiet', 'Ignored'),
  Replaced: sign('dash', 'quiet', 'Replaced'),
  Merged: sign('dash', 'quiet', 'Merged'),
  Scheduled: sign('clock', 'quiet', 'Scheduled'),
  Queued: sign('ring', 'busy', 'Queued'),
  Held: sign('pause', 'held', 'Held'),
  HeldUp: sign('alert', 'held', 'Held up'),
  OperatorFull: sign('pause', 'held', 'Operator full'),
  Suspended: sign('pause', 'held', 'Suspended'),
  Ready: sign('check', 'good', 'Ready'),
  Idle: sign('ring', 'quiet', 'No work'),
  Starting: sign('turn', 'busy', 'Starting'),
  Stopping: sign('square', 'quiet', 'Stopping'),
  Paused: sign('pause', 'held', 'Paused'),
  QueuePaused: sign('pause', 'held', 'Queue paused'),
  TooSmall: sign('alert', 'held', 'Too small'),
  InTrouble: sign('alert', 'held', 'Needs help'),
  NotReady: sign('cross', 'bad', 'Not ready'),
  Stuck: sign('cross', 'bad', 'Stuck'),
  Failing: sign('cross', 'bad', 'Failing'),
  Waiting: sign('ring', 'quiet', 'Waiting'),
  Pending: sign('ring', 'quiet', 'Pending'),
};

/**
 * The style of a state. An unlisted state is the reason why something needs intervention, such as `NoQueue`, so it gets
 * an alert icon.
 */
export function signOf(state: string): StateSign {
  return Object.hasOwn(signs, state) && signs[state] !== undefined
    ? signs[state]
    : sign('alert', 'held', spaced(state));
}

/**
 * The state to display. A blocked run has the state `Running`, which would suggest that all is well, so it is shown as
 * `HeldUp`.
 */
export function shownState({
  state,
  isHeldUp = false,
}: {
  readonly state: string;
  readonly isHeldUp?: boolean | undefined;
}): string {
  return isHeldUp && state === 'Running' ? 'HeldUp' : state;
}

/** Converts `ConnectionNotReady` to `Connection not ready`. */
export function spaced(word: string): string {
  const words = word.replaceAll(/([a-z0-9])([A-Z])/g, '$1 $2').toLowerCase();
  return words.charAt(0).toUpperCase() + words.slice(1);
}

const ended: ReadonlySet<string> = new Set([
  'Succeeded',
  'Failed',
  'Cancelled',
  'DeadlineExceeded',
  'DataLost',
  'Invalid',
  'SpecChanged',
  'Restored',
]);

/** Whether a Workflow in this state has ended. */
export function hasEnded(state: string): boolean {
  return ended.has(state);
}
