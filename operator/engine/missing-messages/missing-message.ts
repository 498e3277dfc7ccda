// Reports a task whose message has vanished without a result to its run, as a lost attempt or as a failure that
// explains the likely cause.
import { unknownCause } from '#core/pools/death-cause.ts';
import type { MissingMessageVerdict } from '#core/runs/workflow/decide/missing-message.ts';
import { engineFailure, withFacts, type Failure } from '#core/runs/workflow/state/failure.ts';
import { forbiddenByApp } from '#core/runs/workflow/state/runs-once.ts';
import { taskIdOf } from '#core/runs/workflow/publish/message.ts';
import type { Outstanding } from '../run/outstanding.ts';

/** A message that cannot be found any more, and what that means for its attempt. */
export interface MissingMessage {
  readonly outstanding: Outstanding;
  readonly fate: Exclude<MissingMessageVerdict, 'Unknown'>;
  /** The worker that had it last, if that is known. */
  readonly nodename?: string | undefined;
  /** Set if the message is that of this task of the step's replacement. */
  readonly partId?: string;
  /** Whether a worker had acknowledged the message and begun its task, which must then not run again. */
  readonly wasAckedEarly?: boolean;
}

const lostForGood = withFacts(engineFailure('WorkerLost', `the task was lost with its worker, and ${forbiddenByApp}`), {
  forbiddenBy: 'app',
});

/** Notifies the run that this attempt will never produce a result. */
export function reportMissingMessage({ outstanding, fate, nodename, partId, wasAckedEarly }: MissingMessage): void {
  const { driver, step, member, attempt, id } = outstanding;
  // Another round may have begun while the queues were searched. This attempt is not part of it.
  if (taskIdOf(driver.run.identity, { step, member, attempt }) !== id) return;
  const found = partId === undefined ? failureOf(fate, nodename) : failureOfPart(fate, partId);
  const failure = fate === 'Lost' && wasAckedEarly === true ? lostForGood : found;
  driver.observe({ step, member, attempt, seen: fate === 'Lost' ? 'Lost' : 'Failed', failure });
}

function failureOfPart(fate: MissingMessage['fate'], partId: string): Failure {
  return fate === 'Lost'
    ? engineFailure(
        'WorkerLost',
        'the task replaced itself, and a task in the replacement disappeared without a result',
        `: ${partId}`,
      )
    : engineFailure(
        'NoResult',
        'the task replaced itself, and a task in the replacement ended without a final result or a next task',
        `: ${partId}`,
      );
}

function failureOf(fate: MissingMessage['fate'], nodename: string | undefined): Failure {
  const worker = nodename === undefined ? 'the worker' : `worker ${nodename}`;
  if (fate === 'Lost') {
    const detail =
      nodename === undefined
        ? "the task's message disappeared without a result"
        : `${worker} disappeared while it held the task; ${unknownCause}`;
    return engineFailure('WorkerLost', detail);
  }
  const causes =
    'the task raised Ignore or Reject, its result is ignored (task_ignore_result) or stored elsewhere ' +
    '(result_backend, or its global_keyprefix), or its message is unreadable';
  return engineFailure('NoResult', `${worker} finished with the task but stored no result. Possible causes: ${causes}`);
}
