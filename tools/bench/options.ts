// Parses the command line of `npm run bench`, and has its usage text.
import { parseArgs } from 'node:util';
import { errorText } from '#core/base/error-text.ts';
import { ROOT } from '../../scripts/command.ts';
import type { BenchOptions, ReplayOptions } from './bench-options.ts';
import { sized } from './size.ts';

export const usage = `npm run bench -- [options]
  --only ROW           measure this row only; may be given more than once
  --case TEXT          pipeline: only the cases whose name contains this, such as items or listsCelery; may be repeated
  --headline           measure the figures whose target is a ratio to a peer; --only adds whole rows
  --size X             multiply the tasks, objects and pods of every row, up to the product's limits (default 1)
                       below 1, repetitions and waits shrink too; the defaults of the next four options follow it
  --celery-chord N     members of Celery's largest group and chord (default 1000: its chord takes longer than linear)
                       redis, rabbitmq, celery-pool: members of the chord on both sides, at most 1000, and fewer plain tasks
                       small-canvases: three times as many chains
  --full               the same as --celery-chord 10000, which takes minutes
  --scale              also the rows that take minutes
  --no-peer            leave Celery, asynq, BullMQ, taskiq and Ray Data out
  --against COMMIT     also run that commit, in turns with this checkout, and show the ratio to it
  --round-trip MS      delay the traffic of Redis and RabbitMQ by this round trip, for all sides alike
  --rounds N           turns of each side in a comparison; the table shows the median (default 3)
  --deadline SECONDS   a row fails after this time (default 900, or 3600 for those of --scale; more for larger runs)
  --concurrency N      slots of the one worker process of Arpeggio, asynq and BullMQ (default 64)
  --trace FILE         scaling: replay this CSV file (arrival_s,duration_s) instead of the built-in loads, and nothing else
  --pod-start SECONDS  scaling: how long a pod takes to start (default 120 for a trace; else 10, 120 and 300)
  --slots N            scaling: the slots of a pod (default 1 for a trace; each built-in load has its own)
  --target-wait SECONDS  scaling: the time within which 95 % of tasks should begin (default 30)
  --seed N             scaling: the seed of the built-in loads (default 1)
  --json FILE          write every figure there, too
  --profile FOLDER     write CPU profiles there: of the operator, the worker and, with written-out, the API server
  --list               print the ids of the rows`;

export class UsageError extends Error {
  override readonly name = 'UsageError';
}

/** Throws `UsageError` for unknown options. `isList` is true when the user asks for the ids only. */
export function parseOptions(args: readonly string[]): { readonly options: BenchOptions; readonly isList: boolean } {
  const { values } = parseFlags(args);
  const size = aboveZero('--size', values.size) ?? 1;
  return {
    isList: values.list === true,
    options: {
      only: values.only ?? [],
      cases: values.case ?? [],
      isHeadline: values.headline === true,
      size,
      rounds: positive('--rounds', values.rounds ?? '3'),
      deadline: aboveZero('--deadline', values.deadline),
      celeryMembers:
        values.full === true
          ? sized({ size }, 10_000)
          : positive('--celery-chord', values['celery-chord'] ?? String(sized({ size }, 1000))),
      withHeavy: values.scale === true,
      withPeer: values['no-peer'] !== true,
      concurrency: positive('--concurrency', values.concurrency ?? '64'),
      roundTripMs: aboveZero('--round-trip', values['round-trip']),
      against: values.against,
      checkout: ROOT,
      trace: values.trace,
      replay: replayOptionsOf(values),
      json: values.json,
      profile: values.profile,
    },
  };
}

function replayOptionsOf(values: ReturnType<typeof parseFlags>['values']): ReplayOptions {
  const whole = (name: 'slots' | 'seed') =>
    values[name] === undefined ? undefined : positive(`--${name}`, values[name]);
  return {
    podStartSeconds: values['pod-start'] === '0' ? 0 : aboveZero('--pod-start', values['pod-start']),
    targetWaitSeconds: aboveZero('--target-wait', values['target-wait']),
    slots: whole('slots'),
    seed: whole('seed'),
  };
}

function parseFlags(args: readonly string[]) {
  try {
    return parseArgs({
      args: [...args],
      options: {
        only: { type: 'string', multiple: true },
        case: { type: 'string', multiple: true },
        headline: { type: 'boolean' },
        size: { type: 'string' },
        against: { type: 'string' },
        'round-trip': { type: 'string' },
        rounds: { type: 'string' },
        deadline: { type: 'string' },
        'celery-chord': { type: 'string' },
        full: { type: 'boolean' },
        scale: { type: 'boolean' },
        'no-peer': { type: 'boolean' },
        concurrency: { type: 'string' },
        trace: { type: 'string' },
        'pod-start': { type: 'string' },
        slots: { type: 'string' },
        'target-wait': { type: 'string' },
        seed: { type: 'string' },
        json: { type: 'string' },
        profile: { type: 'string' },
        list: { type: 'boolean' },
      },
    });
  } catch (error) {
    throw new UsageError(errorText(error));
  }
}

function aboveZero(name: string, text: string | undefined): number | undefined {
  if (text === undefined) return undefined;
  const value = Number(text);
  if (Number.isFinite(value) && value > 0) return value;
  throw new UsageError(`${name} is "${text}"; it is a number above 0`);
}

function positive(name: string, text: string): number {
  const value = Number(text);
  if (Number.isInteger(value) && value > 0) return value;
  throw new UsageError(`${name} is "${text}"; it is a whole number above 0`);
}
