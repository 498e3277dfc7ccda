import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { celeryCommandsOf } from '#core/celery/command-line/celery-command.ts';
import { urlVariableOf, workerSettingsOf } from '#core/celery/command-line/worker-settings.ts';
import { shellQuote } from '#core/reports/why/suggested-commands.ts';
import { celeryPython } from '../support/celery/celery.ts';

const number = fc.integer({ min: 1, max: 40 }).map(String);
const names = fc.subarray(['mail', 'video.hd', 'a_b', ' spaced', 'worker', 'beat'], { minLength: 1 }).map(String);
const url = fc.integer({ min: 0, max: 99 }).map((database) => `redis://redis.invalid/${database}`);
const app = fc.constantFrom('shop', 'blog');
const pool = fc.constantFrom('prefork', 'processes', 'threads', 'solo');
const autoscale = fc.oneof(
  number,
  fc.tuple(number, fc.nat(40)).chain((pair) => fc.constantFrom(pair.join(), pair.toReversed().join(', '))),
);

/** Each way to write an option with a value. */
const option = (spellings: string, values: fc.Arbitrary<string>) =>
  fc
    .tuple(fc.constantFrom(...spellings.split(' ')), values, fc.boolean())
    .map(([name, value, isJoined]) =>
      isJoined && value !== '' ? [`${name}${name.startsWith('--') ? '=' : ''}${value}`] : [name, value],
    );
const flag = (...spellings: string[]) => fc.constantFrom(...spellings).map((word) => [word]);
const some = (...options: fc.Arbitrary<string[]>[]) =>
  fc.array(fc.oneof(...options), { maxLength: 6 }).map((all) => all.flat());
const orEmpty = (values: fc.Arbitrary<string>) => fc.oneof({ arbitrary: values, weight: 5 }, fc.constant(''));

const commands = fc.record({
  words: fc
    .tuple(
      some(option('-A --app', app), option('-b --broker', url), option('--result-backend', url), flag('-q', '-C')),
      fc.constant(['worker']),
      some(
        option('-Q --queues -EQ', orEmpty(names)),
        option('-X --exclude-queues', names),
        option('-c --concurrency -Ec', fc.oneof(number, fc.constant('0'))),
        option('--autoscale', autoscale),
        option('-P --pool', pool),
        option('--prefetch-multiplier --max-tasks-per-child --max-memory-per-child --time-limit', number),
        option('-l --loglevel', fc.constant('info')),
        option('-O', fc.constant('fair')),
        option('-n --hostname', fc.constantFrom('beat', 'a@%h')),
        flag('-B', '--beat', '-EB', '-E', '--without-mingle', '-Q=mail'),
      ),
      fc.constantFrom([], [], ['--', 'worker.concurrency=7', 'worker.max_tasks_per_child=10'], ['.concurrency=9']),
    )
    .map((parts) => parts.flat()),
  variables: fc.record(
    {
      CELERY_APP: app,
      APP: orEmpty(app),
      BROKER_URL: orEmpty(url),
      CELERY_BROKER: url,
      CELERY_BROKER_URL: url,
      RESULT_BACKEND: url,
      CELERY_RESULT_BACKEND: url,
      CELERY_WORKER_QUEUES: orEmpty(names),
      CELERY_WORKER_EXCLUDE_QUEUES: orEmpty(names),
      CELERY_WORKER_CONCURRENCY: number,
      CELERY_WORKER_AUTOSCALE: orEmpty(autoscale),
      CELERY_WORKER_POOL: pool,
      CELERY_WORKER_PREFETCH_MULTIPLIER: number,
      CELERY_WORKER_MAX_TASKS_PER_CHILD: number,
      CELERY_WORKER_MAX_MEMORY_PER_CHILD: number,
      // CELERY_WORKER_BEAT is left out, because its effect depends on the release of click.
    },
    { requiredKeys: ['CELERY_APP'] },
  ),
});

function read(command: string[], given: Record<string, string>) {
  const variables = new Map(Object.entries(given).map(([name, value]) => [name, { value }]));
  const found = celeryCommandsOf({ command }, variables)[0]!;
  const urlOf = (key: 'broker' | 'results', name: string) =>
    found.options.get(name) ?? given[urlVariableOf(key, found, variables) ?? ''];
  const { unresolved, prefetch = 4, pool: type = 'prefork', ...settings } = workerSettingsOf(found);
  expect(unresolved).toEqual([]);
  const urls = { broker: urlOf('broker', '--broker'), results: urlOf('results', '--result-backend') };
  const all = { ...settings, ...urls, prefetch, pool: type, hasBeat: found.options.has('--beat') };
  return Object.fromEntries(Object.entries(all).map(([key, value]) => [key, value ?? null]));
}

test("Arpeggio reads random `celery` command lines and environment variables as Celery's own parser does, also inside `sh -c`", async () => {
  const cases = await fc.sample(commands, { numRuns: 400 });
  const input = JSON.stringify(cases);
  const output = execFileSync(await celeryPython({}), [join(import.meta.dirname, 'parse_commands.py')], { input });
  const parsed = JSON.parse(output.toString()) as object[];
  for (const [at, { words, variables }] of cases.entries()) {
    const about = JSON.stringify({ words, variables });
    expect(read(['celery', ...words], variables), about).toEqual(parsed[at]);
    const script = `exec celery ${words.map((word) => shellQuote(word) || "''").join(' ')}`;
    expect(read(['sh', '-c', script], variables), about).toEqual(parsed[at]);
  }
}, 180_000);
