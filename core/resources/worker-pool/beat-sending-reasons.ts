/**
 * The reasons of the condition BeatSending, each with its documentation. A WorkerPool with `celery.beat` has this
 * condition, which says whether its beat pod is sending the periodic tasks.
 */
export const beatSendingReasons = {
  Sending:
    'The beat pod is sending the periodic tasks. The message names any entry that cannot be sent or whose task ' +
    'keeps failing.',
  OldPodSends:
    'The old beat pod is still sending the periodic tasks, because its replacement cannot run. The message gives ' +
    'the cause.',
  SecondBeat:
    'The beat pod is sending the periodic tasks, and a pod outside the pools runs Celery beat for the same app. ' +
    'If both use one broker, every entry is sent twice.',
  Standby: 'The beat pod has loaded, and sends once the followed Deployment has no pods, which run the same beat.',
  BeatStarting: 'The beat pod is starting. Periodic tasks that are due are delayed until it runs.',
  BeatCannotRun: 'No periodic tasks are being sent, because the beat pod cannot start. The message gives the cause.',
  BrokerRefuses: 'A periodic task is due but has not been sent, because the broker is unreachable or rejects it.',
  SentByOtherPool:
    'The beat pod of another pool sends the periodic tasks. That pool has the same connection Secret, ' +
    'celery.app and celery.beat.',
  BeatUnknown:
    'The state of beat is unknown, because the Redis that stores the state of the schedule is not responding.',
} as const;

export type BeatSendingReason = keyof typeof beatSendingReasons;
