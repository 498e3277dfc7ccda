import { afterAll, beforeAll, describe, test } from 'vitest';
import type { JsonText } from '#core/base/json-text.ts';
import { planOf } from '#core/runs/canvas/compile.ts';
import type { Element, TaskElement } from '#core/runs/canvas/element.ts';
import { translateCanvas } from '#core/runs/from-celery/translate-canvas.ts';
import { openAmqp } from '#io/brokers/rabbitmq/amqp/amqp-transport.ts';
import { withBroker } from '../../support/connection.ts';
import type { BoundProcess } from '../../support/processes/bound-process.ts';
import { CeleryWorkflows } from '../../support/celery/celery-workflows.ts';
import { forRelease, runPython, type CeleryRelease } from '../../support/celery/celery.ts';
import { startLaunched } from '../../support/launched-celery.ts';
import { startLocalCelery, type LocalCelery } from '../../support/celery/local-celery.ts';
import { rabbitFixture } from '../../support/rabbitmq/rabbitmq.ts';
import { redisFixture } from '../../support/redis/fixture.ts';

const app = new URL('../celery/errbacks.py', import.meta.url).pathname;
const redis = redisFixture();
const rabbit = rabbitFixture();

const text = (value: unknown) => JSON.stringify(value) as JsonText;
const bare = { onFailure: 'Fail', link: [], linkError: [] } as const;
const task = (name: string, args: readonly unknown[], more: Partial<TaskElement> = {}): TaskElement => ({
  kind: 'Task',
  task: name,
  args: args.map(text),
  kwargs: text({}),
  immutable: false,
  ...bare,
  ...more,
});
const chain = (...members: readonly Element[]): Element => ({ kind: 'Chain', members, ...bare });
const declined = "Declined(402, 'card')";

/** Canvases in Python, and the id and exception of each call of the errback. */
const compared: Readonly<Record<string, readonly string[]>> = {
  "chain(ok('a'), bad('b'), ok('c')).on_error(e)": ['b Declined'],
  "group(bad('a'), ok('b'), bad('c')).on_error(e)": ['a Declined', 'c Declined'],
  "chord([bad('a'), bad('b')], ok('c')).on_error(e)": ['c ChordError'],
  "chord([ok('a'), ok('b')], bad('c')).on_error(e)": ['c Declined'],
  "chord([bad('a'), ok('b')], group(ok('c'), ok('d'))).on_error(e)": ['c Declined', 'd Declined'],
  "chord([ok('a'), chord([ok('b')], bad('c'))], ok('d')).on_error(e)": ['c Declined', 'd ChordError'],
  "chain(ok('a'), group(bad('b'), ok('c')), ok('d'), ok('f')).on_error(e)": ['d ChordError'],
};

describe.concurrent.each<{ release: CeleryRelease; broker: string; db: number }>([
  { release: '5.7.0', broker: 'Redis', db: 1 },
  { release: '5.2.7', broker: 'RabbitMQ', db: 2 },
  { release: '5.7.0', broker: 'arpeggio run', db: 3 },
  { release: '5.2.7', broker: 'arpeggio run', db: 4 },
])(
  'an errback in a canvas that a client sends to the operator (Celery $release, $broker)',
  ({ release, broker, db }) => {
    let pod: BoundProcess | LocalCelery;
    let workflows: CeleryWorkflows;

    /** Runs a task that fails. `run` is its id, and names the list of calls. */
    async function failWith(run: string, errback: Element) {
      const root = task('decline', [], { linkError: [errback], sent: { id: run } });
      const plan = planOf({ root, finally: [], sent: { id: `of ${run}`, headers: { tenant: text('acme') } } });
      const { summary } = await (await workflows.startPlan(plan)).ended;
      return summary.handlers.map(({ state }) => state);
    }

    beforeAll(async () => {
      if (broker === 'arpeggio run') {
        const local = await startLocalCelery({ app, release, connection: redis.connection(db), concurrency: 2 });
        pod = local;
        workflows = CeleryWorkflows.overLocal(redis.connection(db), local);
        return;
      }
      const isRabbit = broker === 'RabbitMQ';
      const transport = openAmqp({ address: rabbit.address, name: 'test' });
      if (isRabbit) await transport.prepare({ queue: 'celery' });
      await transport.close();
      const servers = {
        app,
        connection: withBroker(forRelease(release, redis.connection(db)), isRabbit ? rabbit.url : undefined),
      };
      pod = await startLaunched({ ...servers, release, podUid: 'pod-a', concurrency: 2 });
      workflows = await CeleryWorkflows.open(servers.connection, 'celery');
    });

    afterAll(async () => {
      workflows.close();
      await pod.stop(0);
    });

    const told = { task: 'decline', tenant: ['acme', 'acme'], exc: declined, cause: declined };
    const whole = { ...told, isDeclined: true, hasTraceback: true };

    test('gets the request, the exception and the traceback of the failed task', async ({ expect }) => {
      expect(await failWith('lone', task('new_style', ['lone']))).toEqual(['Succeeded']);
      expect(await workflows.callsOf('lone'), pod.output()).toEqual([{ id: 'lone', ...whole }]);
    });

    test('gets a ChordError if the canvas is instead written as a Workflow manifest, unless that sets `errbackException: Original`', async ({
      expect,
    }) => {
      const callOf = async (run: string, more: object) => {
        await workflows.run({ task: 'decline', linkError: [{ task: 'new_style', args: [run] }], ...more });
        return (await workflows.callsOf(run))[0];
      };
      const original = { task: 'decline', exc: declined, cause: declined, isDeclined: true, hasTraceback: true };
      expect(await callOf('original', { errbackException: 'Original' }), pod.output()).toMatchObject(original);
      const wrapped = { exc: expect.stringMatching(/^ChordError/) as string, hasTraceback: false };
      expect(await callOf('wrapped', {}), pod.output()).toMatchObject(wrapped);
    });

    test.for([
      ['Declined', true, 'Succeeded'],
      ['errbacks.Declined', false, 'Succeeded'],
      ['Unpicklable', false, 'Succeeded'],
      ['Unpicklable', true, 'Failed'],
    ] as const)(
      "is not needed if `retry.for` names the app's exception or its base class (%s, can be pickled: %s, the run: %s)",
      async ([name, canBePickled, expected], { expect }) => {
        const retry = { for: [name], backoff: '10ms' };
        const args = [`${name} ${canBePickled}`, canBePickled];
        expect((await workflows.run({ task: 'throttle_once', args, retry })).state, pod.output()).toBe(expected);
      },
    );

    test('may itself be a chain, whose first task gets the details of the failure', async ({ expect }) => {
      const states = await failWith('chain', chain(task('new_style', ['chain']), task('then', ['chain'])));
      expect(states, pod.output()).toEqual(['Succeeded', 'Succeeded']);
      expect(await workflows.callsOf('chain')).toEqual([{ id: 'chain', ...whole }, { value: 'told' }]);
    });

    test("gets the failed task's details again when the errback retries", async ({ expect }) => {
      expect(await failWith('again', chain(task('again', ['again']))), pod.output()).toEqual(['Succeeded']);
      expect(await workflows.callsOf('again')).toEqual([1, 2].map(() => ({ id: 'again', exc: declined })));
    });

    test.for(['alone', 'in a chain'])(
      "gets only the failed task's id if it has Celery's old one-argument signature, and runs under its own id (%s)",
      async (run, { expect }) => {
        const ownId = `errback ${run}`;
        const errback = task('old_style', [run], { sent: { id: ownId } });
        await failWith(run, run === 'alone' ? errback : chain(errback));
        await expect.poll(() => workflows.callsOf(run)).toMatchObject([{ id: run, ownId, tenant: 'acme' }]);
      },
    );

    test("gets a ChordError if it is on a chord's body and the header fails", async ({ expect }) => {
      const inPlaceOf = { id: 'body', task: 'then', args: [], kwargs: text({}), asChordError: true };
      await failWith('header', task('new_style', ['header'], { sent: { inPlaceOf } }));
      const exc = `ChordError("Dependency header raised ${declined}")`;
      expect(await workflows.callsOf('header')).toMatchObject([{ id: 'body', task: 'then', exc, cause: declined }]);
    });

    if (broker !== 'Redis') return;

    test('is called with the same task ids and exceptions as in plain Celery, if the arpeggio_celery package sent the canvas', async ({
      expect,
    }) => {
      const sources = Object.keys(compared);
      const printed = await runPython(
        { app, connection: workflows.connection },
        [
          'import json; from errbacks import canvas_of',
          `for at, source in enumerate(${JSON.stringify(sources)}):`,
          "    canvas_of(source, f'native {at}').delay()",
          "    print(json.dumps(canvas_of(source, f'ours {at}')))",
        ].join('\n'),
      );
      for (const canvas of printed.trim().split('\n')) {
        const read = translateCanvas(canvas, { asCelery: true });
        if (!read.ok) throw new Error(read.error);
        const plan = planOf({ root: read.value.root, finally: [], sent: { id: 'sent', asCelery: true } });
        const { ended } = await workflows.startPlan(plan);
        await ended;
      }
      const toldIn = async (way: string) => {
        const all = await Promise.all(sources.map((_, at) => workflows.callsOf<{ told: string }>(`${way} ${at}`)));
        return Object.fromEntries(sources.map((source, at) => [source, all[at]?.map((call) => call.told).sort()]));
      };
      expect(await toldIn('ours')).toEqual(compared);
      await expect.poll(() => toldIn('native')).toEqual(compared);
    });
  },
);
