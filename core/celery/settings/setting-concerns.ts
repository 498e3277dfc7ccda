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
    `the workers store results by ${what}, where no workflow finds them: add ResultBackend to spec.celery.keep, or take backend out of the app and its tasks`,
  SettingOverruled: (what) =>
    `the app changes ${what} after the operator has set it, so tasks may be lost or run twice: take it out of its celeryd_init receiver`,
  JsonRefused: (what) =>
    `the workers accept only ${what}, and tasks of workflows are JSON: add 'json' to accept_content`,
  ResultsNotJson: (what) =>
    `results are written as ${what}, which workflows cannot read: set result_serializer = 'json'`,
  ResultsIgnored: (what) =>
    `results of ${what} are not stored, so a workflow fails at them: take out ignore_result and task_ignore_result, or upgrade to Celery 5.6`,
  AcknowledgedEarly: (what) =>
    `${what} is acknowledged before it runs, and lost if its pod dies: take acks_late=False out of its decorator, or set spec.acks: Early if that is meant`,
  ClientsLookElsewhere: (what) =>
    `the app looks for results in ${what}, and the workers store them in the connection of the queues, so get() and the app's own chords never end: add ResultBackend to spec.celery.keep, or set result_backend to the connection's address in all processes of the app`,
  ClientsSendElsewhere: (what) =>
    `the app's own broker is ${what}, and the workers take tasks from the broker of the connection, so tasks that its clients send never run here: set broker_url to the connection's address in all processes of the app`,
  OwnStrategy: (what) =>
    `${what} has its own Strategy, so messages that it keeps occupy slots, and a batch has at most spec.concurrency of them: raise spec.prefetch`,
  PrefixDiffers: (what) =>
    `the app has the global_keyprefix ${what}, and the workers use that of the connection, so clients of the app wait for ever: write it into the connection Secret, under the key in brackets`,
  QueueArgumentsDiffer: (what) =>
    `the broker refuses the app's declaration of ${what}, so the workers use the queue as it is, and clients of the app cannot send to it: write the app's arguments into queueArguments, maxPriority and queueType of the TaskQueue, then delete the queue in the broker when it is empty; or change the app`,
  OptionRefused: (what) =>
    `the workers have the option ${what}, which contradicts the pool: take it out of spec.celery.args, or take its variable CELERY_WORKER_… out of the image and the pool`,
  QueueMissing: (what) =>
    `the app sends tasks to ${what}, where they wait for ever if no other worker takes them: create a TaskQueue with this queueName, and list it in spec.queues of a pool`,
};

/** Describes settings that would lose, duplicate or hide work (`python/arpeggio_launcher/settings/`). */
export function describeUnsafeSettings(
  concerns: Concerns,
): readonly { readonly reason: Concern; readonly sentence: string }[] {
  return (Object.keys(messages) as Concern[]).flatMap((reason) => {
    const names = (concerns[reason] ?? []).slice(0, reason === 'QueueMissing' ? undefined : maxListed);
    return names.length === 0 ? [] : [{ reason, sentence: messages[reason](names.join(', ')) }];
  });
}
