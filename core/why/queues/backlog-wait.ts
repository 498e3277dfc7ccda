// Part of `kubectl arpeggio why`: appends to the explanation of a queue an estimate of when its last waiting task will
// start.
import { secondsToDrain } from '../../queue-contents/waiting/expected-wait.ts';
import { waitText } from '../../queue-contents/waiting/waiting-messages.ts';
import { isBlockingCause, waitingIn, type ObservedQueue, type Why } from '../why.ts';

/** Adds the estimate only if workers are taking tasks from the queue. */
export function withBacklogWait(why: Why, queue: ObservedQueue): Why {
  // Under per-key limits there is no estimate, because each key advances at its own rate.
  const isOpenEnded = isBlockingCause(why) || why.cause === 'KeyLimit' || why.cause === 'EqualCall';
  const seconds = isOpenEnded ? undefined : secondsToDrain(waitingIn(queue) ?? 0, queue);
  return seconds === undefined
    ? why
    : { ...why, sentence: `${why.sentence}; the last waiting task starts in ${waitText(seconds)}` };
}
