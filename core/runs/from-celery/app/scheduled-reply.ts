// Decides whether a Celery worker can safely be sent `inspect scheduled`. It replies with the arguments of its delayed
// tasks, in its `task_serializer`. If they came in another format and do not fit, it resets its control channel.
import { fieldsOf } from '#core/base/json-fields.ts';
import { settingOf } from './celery-settings.ts';

/** Celery raises its prefetch count by one for each delayed task. The arguments are replies to `stats` and `conf`. */
export function mayHoldDelayedTasks(stats: unknown, conf?: unknown): boolean {
  const { prefetch_count: count, pool } = fieldsOf(stats);
  const slots = Number(fieldsOf(pool)['max-concurrency']);
  if (typeof count !== 'number' || count === slots) return false;
  const multiplier = Number(settingOf(fieldsOf(conf), 'worker_prefetch_multiplier') ?? 4);
  return conf === undefined || count === 0 || count !== slots * multiplier;
}

/** Whether the worker can encode all arguments that it accepts. A pool's worker says so itself. */
export function repliesSafely(stats: unknown, conf?: unknown): boolean {
  if (fieldsOf(stats)['arpeggio_replies_safely'] === true) return true;
  const accepted = [settingOf(fieldsOf(conf), 'accept_content') ?? 'json'].flat();
  return conf !== undefined && accepted.every((name) => name === 'json' || name === 'application/json');
}

/** Whether the worker keeps its delayed tasks in a Redis hash that the operator searches: kombu's, or a pool's. */
export function recordsDelayedTasks(stats: unknown): boolean {
  const { transport, transport_options: options } = fieldsOf(fieldsOf(stats)['broker']);
  const { ack_emulation: isRecorded = true, unacked_key: key = 'unacked' } = fieldsOf(options);
  return /redis|sentinel/i.test(String(transport)) && isRecorded === true && /^unacked(:|$)/.test(String(key));
}
