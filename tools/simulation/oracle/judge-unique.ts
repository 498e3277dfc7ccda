// Checks deduplication (`unique`, invariant P42) whenever a simulated worker claims a message from a keyed queue.
import type { KeyHistory, Take } from './key-history.ts';
import type { Call } from './key-model.ts';
import type { Oracle } from './oracle.ts';

/** No equal task may be running when a worker claims this one. */
export function judgeAlone(take: Take, history: KeyHistory, oracle: Oracle): void {
  const { model } = history;
  const likeness = model.likenessOf(take.call);
  if (likeness === undefined) return;
  const [one] = history.working.filter((each) => each !== take && model.likenessOf(each.call) === likeness);
  const why = (): string => `${take.call.attempt} was taken while ${one?.call.attempt}, which is equal, runs`;
  oracle.hold('P42', one === undefined, why, one && history.excusesOf(one));
}

/** A duplicate must get the outcome of an equal call, which is not older than its caller may expect. */
export function judgeMerged({ call }: Take, history: KeyHistory, oracle: Oracle): void {
  const primary = history.takes.find(({ outcome }) => outcome === call.outcome);
  oracle.hold('P42', primary !== undefined, () => `${call.attempt} gets an outcome that no task had: ${call.outcome}`);
  const [{ model }, sent] = [history, history.sendingOf(call)];
  if (primary === undefined || sent === undefined) return;
  const hold = (isKept: boolean, what: string, mayDependOnRules = true): void =>
    oracle.hold('P42', isKept, () => `${call.attempt} gets the outcome of ${primary.call.attempt}, ${what}`, {
      KeyRulesChanged: mayDependOnRules && Math.min(sent.atMs, primary.atMs) <= history.sortedSinceMs,
      PlacesForgotten: history.hasLostSince(primary.atMs),
    });
  const likeness = model.likenessOf(call);
  hold(likeness !== undefined && likeness === model.likenessOf(primary.call), 'which is another call');
  hold((primary.storedAtMs ?? Infinity) >= sent.atMs, 'whose result was stored before it was sent', false);
  if (model.keepsLast(call)) hold(!isNewer(call, primary.call, history), 'which was sent before it');
}

/** Whether a call that no worker has had yet is known to be newer than a primary call. */
function isNewer(call: Call, primary: Call, history: KeyHistory): boolean {
  const wasAtWorker = history.takesOf(call).some((each) => each.call.outcome === undefined);
  // Nobody knows which of two messages with different priorities was sent first.
  if (call.isRepeat || wasAtWorker || call.urgency !== primary.urgency) return false;
  const first = history.takes.find((each) => each.call.id === primary.id)!.call;
  return (history.sendingOf(first)?.last ?? Infinity) < (history.sendingOf(call)?.first ?? -1);
}
