// Turns the unsafe Celery settings that a pool's workers report into the reason and message of the pool's
// `SettingsSafe` condition. Harmless findings are in `setting-notices.ts`.
import type { SettingsSafeReason } from '../../resources/reasons.ts';
import type { Notice } from './setting-notices.ts';

/** What workers reported about their app's settings: for each reason, the affected tasks or values. */
export type Concerns = Readonly<Record<string, readonly string[]>>;

/** Maximum number of tasks or values that a message lists for one concern. Missing queues are always all listed. */
const maxListed = 5;

type Concern = Exclude<SettingsSafeReason, 'AllSafe' | Notice>;

/**
 * The message for each concern, including the fix. The first concern found, in this order, is the condition's reason.
 */
const messages: Readonly<Record<Concern, (what: string) => string>> = {
  ResultsElsewhere: (what) =>
    `the workers store results with the backend ${what}, which Workflows cannot read: add ResultBackend to ` +
    'spec.celery.keep, or remove the backend argument from the app and its tasks',
  SettingOverruled: (what) =>
    `the app changes ${what} after the operator has set it, so tasks may be lost or run twice: remove the ` +
    `change from the app's celeryd_init handler`,
  JsonRefused: (what) =>
    `the workers accept only ${what}, but Workflows send their tasks as JSON: add 'json' to accept_content`,
  ResultsNotJson: (what) =>
    `results are written as ${what}, which workflows cannot read: set result_serializer = 'json'`,
  AcknowledgedEarly: (what) =>
    `${what} is acknowledged before it runs, and lost if its pod dies: remove acks_late=False from its ` +
    'decorator, or set spec.acks: Early if that is intended',
  ClientsLookElsewhere: (what) =>
    `the app reads results from ${what}, but the workers store them in the Redis of the queues' connection ` +
    `Secret, so get() and the app's own chords never finish: if the pod's log says that this backend cannot be ` +
    `loaded, add its driver to the image; or set result_backend to the connection's address in all processes of the app`,
  ClientsSendElsewhere: (what) =>
    `the app's own broker is ${what}, but the workers consume from the broker in the connection Secret, so ` +
    `tasks that the app's clients send never run in this pool: set broker_url to the connection's address in ` +
    'all processes of the app',
  OwnStrategy: (what) =>
    `${what} has a custom Strategy, as in celery-batches, but a pod holds at most spec.concurrency x ` +
    'spec.prefetch messages, too few to fill a batch: increase spec.prefetch',
  PrefixDiffers: (what) =>
    `the app uses the global_keyprefix ${what}, but the workers use the connection's prefix, so the app's ` +
    'clients wait forever: give the app the prefix that the connection Secret has under the key in parentheses, or ' +
    "write the app's there if the Redis account may use it, which that of the chart's trial Redis may not",
  PrioritiesDiffer: (what) =>
    `the app sets ${what}, but the workers use the connection's value, so tasks with a priority may wait forever ` +
    'or run out of order: correct or remove the key shown in parentheses in the connection Secret',
  PriorityUncounted: (what) =>
    `tasks without a priority wait in the list of step ${what}, which the operator does not count, so they start ` +
    'no pods: begin priority_steps with 0',
  QueueArgumentsDiffer: (what) =>
    `the broker rejects the app's declaration of ${what}, so the workers use the existing queue, and the app's ` +
    `clients cannot publish to it: copy the app's arguments to queueArguments, maxPriority and queueType of ` +
    'the TaskQueue, then delete the queue in the broker when it is empty; or change the app' +
    (/\((durable|auto_delete) is /.test(what) ? ', which is the only fix for durable and auto_delete' : ''),
  OptionRefused: (what) =>
    `the workers were started with the option ${what}, which conflicts with the pool: remove it from ` +
    'spec.celery.args, or remove its CELERY_WORKER_… variable from the image and the pool',
  QueueMissing: (what) =>
    `the app names the queue ${what}, which has no TaskQueue, so a task sent there would start no pod: if tasks ` +
    'are sent there and no other worker consumes them, create a TaskQueue with this queueName, and list it in ' +
    'spec.queues of a pool; do not serve a queue of dead letters, because a worker would run and remove them',
};

/** With these, the app's ordinary calls cannot work. The others do harm only in a situation that may never occur. */
const breakingConcerns: readonly Concern[] = [
  'ClientsLookElsewhere',
  'ClientsSendElsewhere',
  'PrefixDiffers',
  'PriorityUncounted',
  'QueueArgumentsDiffer',
];

export function breaksCalls(concerns: readonly { readonly reason: string }[]): boolean {
  return concerns.some(({ reason }) => breakingConcerns.some((name) => name === reason));
}

/** Describes settings that would lose, duplicate or hide work (`python/arpeggio_launcher/settings/`). */
export function describeUnsafeSettings(
  concerns: Concerns,
): readonly { readonly reason: Concern; readonly sentence: string }[] {
  return (Object.keys(messages) as Concern[]).flatMap((reason) => {
    const names = (concerns[reason] ?? []).slice(0, reason === 'QueueMissing' ? undefined : maxListed);
    return names.length === 0 ? [] : [{ reason, sentence: messages[reason](names.join(', ')) }];
  });
}
