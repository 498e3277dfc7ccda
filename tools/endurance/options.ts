// Parses the command line of `npm run endure`, and has its usage text.
import { parseArgs } from 'node:util';
import { errorText } from '#core/base/error-text.ts';

export const usage = `usage: npm run endure -- [--minutes N]
  N minutes (default 120) of long, short and greedy tasks on the cluster of 'npm run cluster', while pods are killed, rolled
  out, drained and scaled; then tells what was lost, failed or ran twice, and why

npm run endure -- --interrupted N
  keeps the pods of a pool busy, and makes N of them go: by rollouts, drains, preemption, and spot nodes that are lost. Then
  tells how many finished their tasks, and whether each task ended once. 50 take some ten minutes

npm run endure -- --beat N
  kills, deletes and rolls out the beat of a pool N times on the same cluster. Then tells whether each due run of its ten
  entries was sent once. 50 take some ten minutes

npm run endure -- --memory [--minutes N]
  N minutes (default 60) of light, steady load with short retention on a Celery pool. Prints the memory of Redis each minute,
  and fails if it still grows. A verdict needs 20 minutes. It needs no cluster of real nodes

npm run endure -- --celery [--tasks N] [--minutes N] [--seed N] [--broker redis|rabbitmq] [--evidence FOLDER]
  N tasks (default 10000) of a Celery client and of Workflows on Celery and TypeScript pools, while workers, pods and the
  operator are killed for N minutes (default 5), and the broker once. Some tasks have a countdown, retry or replace
  themselves, and two more pools go to zero and come back. It needs no cluster: the pods are processes
    --broker rabbitmq   also breaks all connections to it now and then (default redis)
    --interrupt results kills the Redis of the results in the middle, not the broker
    --seed N            another N gives other canvases and other faults (default 1)
    --evidence FOLDER   keeps there the output of every process and every call of a task`;

export interface EndureOptions {
  readonly isCelery: boolean;
  readonly isMemory: boolean;
  /** The number of busy pods to terminate. 0 if another test is selected. */
  readonly interrupted: number;
  /** How many times a beat is killed or replaced. 0 if another test is selected. */
  readonly beat: number;
  readonly minutes: number;
  readonly tasks: number;
  readonly seed: number;
  readonly broker: string;
  readonly interrupt: string;
  readonly evidence: string | undefined;
}

/** The options, `Help`, or a sentence about what is wrong with them. */
export function parseOptions(args: readonly string[]): EndureOptions | 'Help' | { readonly error: string } {
  try {
    const { values } = parseArgs({
      args: [...args],
      options: {
        celery: { type: 'boolean', default: false },
        memory: { type: 'boolean', default: false },
        interrupted: { type: 'string' },
        beat: { type: 'string' },
        minutes: { type: 'string' },
        tasks: { type: 'string', default: '10000' },
        seed: { type: 'string', default: '1' },
        broker: { type: 'string', default: 'redis' },
        interrupt: { type: 'string', default: 'broker' },
        evidence: { type: 'string' },
        help: { type: 'boolean', default: false },
      },
    });
    if (values.help) return 'Help';
    const { celery: isCelery, minutes = defaultMinutes(values), tasks, seed, interrupted, beat, ...words } = values;
    const error = describeInvalidNumber({ minutes, tasks, seed, interrupted, beat });
    if (error !== undefined) return { error };
    const { broker, interrupt, evidence } = words;
    return {
      isCelery,
      isMemory: values.memory,
      interrupted: Number(interrupted ?? 0),
      beat: Number(beat ?? 0),
      minutes: Number(minutes),
      tasks: Number(tasks),
      seed: Number(seed),
      broker,
      interrupt,
      evidence,
    };
  } catch (error) {
    return { error: errorText(error) };
  }
}

function defaultMinutes({ celery, memory }: { readonly celery: boolean; readonly memory: boolean }): string {
  if (memory) return '60';
  return celery ? '5' : '120';
}

function describeInvalidNumber(numbers: Readonly<Record<string, string | undefined>>): string | undefined {
  const wrong = Object.entries(numbers).find(([, text = '1']) => !/^[1-9]\d*$/.test(text));
  return wrong && `--${wrong[0]} is ${String(wrong[1])}; give a whole number from 1`;
}
