/**
 * The reasons of the condition BeatSending, each with its documentation. A WorkerPool with `celery.beat` has this
 * condition, which says whether its beat pod is sending the periodic tasks.
 */
export const beatSendingReasons = {
  Sending: 'A pod sends the schedule. The message names an entry that cannot be sent or whose task keeps failing.',
  OldPodSends: 'A pod sends the schedule, and the pod that should replace it cannot run. The message says why.',
  BeatStarting: 'No pod sends the schedule yet. Entries that are due wait for it.',
  BeatCannotRun: 'No pod sends the schedule, and none can start. The message says why.',
  BrokerRefuses: 'A due task waits, because the broker is away or does not take it.',
  SentByOtherPool: 'Another pool on the connection has the same celery.app and celery.beat, and its pod sends.',
  BeatUnknown: 'It is not known: the Redis that has the state of the schedule does not answer.',
} as const;

export type BeatSendingReason = keyof typeof beatSendingReasons;
