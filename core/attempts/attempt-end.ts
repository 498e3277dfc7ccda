import { exceptionRepr } from '../celery/exception.ts';
import type { Outcome } from '../execution/outcome.ts';
import { noteLimits, type AttemptNote } from './attempt-note.ts';

export type AttemptEnd = Pick<AttemptNote, 'attempt' | 'error' | 'untilMs'>;

/** How an outcome is noted. `isRetried`: the worker has sent the task again, which past the last retry it does not. */
export function endOf(outcome: Outcome, { isRetried, nowMs }: { isRetried: boolean; nowMs: number }): AttemptEnd {
  if (outcome.kind === 'Succeeded') return { attempt: 'Returned' };
  if (outcome.kind === 'Ignored' || outcome.kind === 'Requeued') return { attempt: outcome.kind };
  if (outcome.kind === 'Revoked') return { attempt: 'Stopped', error: outcome.reason };
  const error = errorOf(outcome).slice(0, noteLimits.errorCharacters).toWellFormed();
  if (!isRetried) return { attempt: 'Raised', error };
  const afterMs = outcome.kind === 'Retried' ? outcome.afterSeconds * 1_000 : 0;
  return { attempt: 'Retrying', error, untilMs: Math.round(nowMs + afterMs) };
}

const celeryNames = {
  NotRegistered: 'NotRegistered',
  Lost: 'WorkerLostError',
  TimedOut: 'TimeLimitExceeded',
  Poisonous: 'PoisonMessage',
} as const;

function errorOf(outcome: Extract<Outcome, { kind: 'Failed' | 'Retried' | keyof typeof celeryNames }>): string {
  return 'exception' in outcome ? exceptionRepr(outcome.exception) : `${celeryNames[outcome.kind]}()`;
}
