// Records the runs of a task id that has been used for more than one canvas, so that a redelivered message finds its
// run, and everybody else the newest. It is stored beside the id's result. An id that is used once has no log.
import type { ResultStore } from '../results/result-store.ts';
import { CANVAS_BATCH_SIZE } from '../brokers/canvas-broker.ts';
import { workflowNameOf } from '../worker-driven-runs/run-names.ts';

export interface ReuseLog {
  /** The encoded `SendId` of the run whose name has no number, or '' if that is unknown. */
  readonly first: string;
  /** The latest runs after it, newest first. */
  readonly runs: readonly NumberedRun[];
}

export interface NumberedRun {
  readonly number: number;
  /** The encoded `SendId`. */
  readonly send: string;
}

const logSeconds = 30 * 86_400;

/** The id under which the result store has the log. */
export function reuseLogIdOf(taskId: string): string {
  return `arpeggio-runs-of-${workflowNameOf(taskId)}`;
}

export async function readReuseLogs(
  results: Pick<ResultStore, 'read'>,
  taskIds: readonly string[],
): Promise<readonly (ReuseLog | undefined)[]> {
  return (await results.read(taskIds.map(reuseLogIdOf))).map(decodeReuseLog);
}

/** Keeps as many runs as one batch of messages can add, because a crash redelivers no more. */
export async function storeReuseLog(results: Pick<ResultStore, 'store'>, taskId: string, log: ReuseLog): Promise<void> {
  const text = JSON.stringify({ ...log, runs: log.runs.slice(0, CANVAS_BATCH_SIZE) });
  await results.store([{ id: reuseLogIdOf(taskId), text, expiresSeconds: logSeconds }]);
}

/** Whoever may write results can have stored anything there. */
function decodeReuseLog(text: string | undefined): ReuseLog | undefined {
  if (text === undefined) return undefined;
  try {
    const log = JSON.parse(text) as ReuseLog;
    const isValid = log.runs.every(({ number, send }) => Number.isSafeInteger(number) && typeof send === 'string');
    return isValid ? log : undefined;
  } catch {
    return undefined;
  }
}
