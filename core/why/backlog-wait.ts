import { secondsFor } from '../queue-contents/waiting/expected-wait.ts';
import { waitText } from '../queue-contents/waiting/waiting-words.ts';
import { holdsUp, waitingIn, type QueueSeen, type Why } from './why.ts';

/** Adds how long workers need for all that waits in a queue, if they take tasks. */
export function withBacklogWait(why: Why, queue: QueueSeen): Why {
  // Each key has a pace of its own.
  const isOpenEnded = holdsUp(why) || why.cause === 'KeyLimit' || why.cause === 'EqualCall';
  const seconds = isOpenEnded ? undefined : secondsFor(waitingIn(queue) ?? 0, queue);
  return seconds === undefined ? why : { ...why, sentence: `${why.sentence}; the last begins in ${waitText(seconds)}` };
}
