// Handles Celery's remote control commands `rate_limit` and `time_limit` in the TypeScript worker.
import type { ControlCommand } from './controlled-worker.ts';

const unknownTask = { error: 'unknown task' };

/** Changes the rate limit of a task in this worker: `5/m`, or 0 for none. */
export const rateLimit: ControlCommand = ({ arguments: args }, worker) => {
  const { task_name: task, rate_limit: given } = args;
  if (typeof task !== 'string' || !worker.tasks.has(task)) return unknownTask;
  const text = typeof given === 'string' || typeof given === 'number' ? String(given) : '0';
  if (!worker.rateLimits.change(task, text))
    return { error: `Invalid rate limit string: ${text}; write 10/s, 5/m or 1/h` };
  return { ok: Number.parseFloat(text) === 0 ? 'rate limit disabled successfully' : 'new rate limit set successfully' };
};

/** Changes the time limits of a task in this worker. A limit that is left out is removed, as in Celery. */
export const timeLimit: ControlCommand = ({ arguments: args }, worker) => {
  const { task_name: task, hard, soft } = args;
  if (typeof task !== 'string' || !worker.tasks.has(task)) return unknownTask;
  worker.setTimeLimits(task, { timeLimit: secondsOf(hard), softTimeLimit: secondsOf(soft) });
  return { ok: 'time limits set successfully' };
};

function secondsOf(value: unknown): number | undefined {
  return typeof value === 'number' && value > 0 ? value : undefined;
}
