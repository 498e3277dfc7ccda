import { afterAll, beforeAll, describe, test } from 'vitest';
import { planOf } from '#core/runs/canvas/compile.ts';
import { normalise } from '#core/runs/canvas/normalise.ts';
import { openAmqp } from '#io/brokers/rabbitmq/amqp/amqp-transport.ts';
import { withBroker } from '../../support/connection.ts';
import type { BoundProcess } from '../../support/processes/bound-process.ts';
import { CeleryWorkflows, type EndedWorkflow } from '../../support/celery/celery-workflows.ts';
import { forRelease, type CeleryRelease } from '../../support/celery/celery.ts';
import { startLaunched } from '../../support/launched-celery.ts';
import { startLocalCelery, type LocalCelery } from '../../support/celery/local-celery.ts';
import { rabbitFixture } from '../../support/rabbitmq/rabbitmq.ts';
import { redisFixture } from '../../support/redis/fixture.ts';

const app = new URL('../celery/stand_ins.py', import.meta.url).pathname;
const redis = redisFixture();
const rabbit = rabbitFixture();

const note = (name: string) => ({ task: 'note', args: [name] });
const stop = (how: string) => ({ task: 'stop', args: [how] });
const twelve = Array.from({ length: 12 }, (_, at) => at);

describe.concurrent.each<{ release: CeleryRelease; broker: string; db: number }>([
  { release: '5.7.0', broker: 'Redis', db: 1 },
  { release: '5.2.7', broker: 'Redis', db: 2 },
  { release: '5.6.3', broker: 'RabbitMQ', db: 3 },
  { release: '5.7.0', broker: 'arpeggio run', db: 4 },
  { release: '5.2.7', broker: 'arpeggio run', db: 5 },
])(
  '`self.request` in a Celery task that runs as a step of a Workflow (Celery $release, $broker)',
  ({ release, broker, db }) => {
    let pod: BoundProcess | LocalCelery;
    let workflows: CeleryWorkflows;
    const callsOf = (name: string): Promise<string[]> => workflows.redis.lrange(`calls:${name}`, 0, -1);
    const valueOf = ({ state, result }: EndedWorkflow): unknown =>
      state === 'Succeeded' ? JSON.parse(result) : `${state}: ${result}`;
    const runSent = async (spec: object): Promise<EndedWorkflow> => {
      const plan = planOf({ ...normalise(spec), sent: { id: 'sent' } });
      return (await workflows.startPlan(plan)).ended;
    };

    beforeAll(async () => {
      if (broker === 'arpeggio run') {
        const local = await startLocalCelery({ app, release, connection: redis.connection(db), concurrency: 3 });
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
      pod = await startLaunched({ ...servers, release, podUid: 'pod-a', concurrency: 3 });
      workflows = await CeleryWorkflows.open(servers.connection, 'celery');
    });

    afterAll(async () => {
      workflows.close();
      await pod.stop(0);
    });

    test('a task sees in its request that further chain steps, callbacks and a chord follow it', async ({ expect }) => {
      const look = { task: 'look', immutable: true };
      const header = [{ chain: [{ ...look, link: [note('link')] }, { task: 'same' }, { task: 'same' }] }, look];
      expect(valueOf(await runSent({ chord: { header, body: { task: 'same' } } }))).toEqual([
        [2, 1, false],
        [0, 0, true],
      ]);
    });

    test.for([
      ['assign', 'assign'],
      ['in place', 'in place'],
      ['before a retry', 'before a retry'],
      ['after a retry', 'after a retry'],
      ['before a replacement', 'before a replacement'],
      ['at the end of a replacement', 'assign'],
      ['within a replacement', 'assign'],
    ] as const)(
      'a task that clears request.chain ends the chain with its own result: %s',
      async ([how, value], { expect }) => {
        const rest = [{ ...note(how), immutable: true }, { group: [note(how), note(how)] }];
        const ended = await workflows.run({ chain: [{ chain: [stop(how), note(how)] }, ...rest] });
        expect(valueOf(ended), pod.output()).toBe(value);
        expect(await callsOf(how)).toEqual([]);
        expect(ended.summary.endedChains).toBe('task stop (spec.chain[0].chain[0]) ended its chain early');
      },
    );

    test('the hooks of a task see the chain steps that follow the task', async ({ expect }) => {
      await workflows.run({ chain: [{ task: 'counted' }, { task: 'same' }, { task: 'same' }] });
      await expect.poll(() => callsOf('on_success')).toEqual(['2']);
    });

    test('a custom task class can end the chain early', async ({ expect }) => {
      expect(valueOf(await workflows.run({ chain: [{ task: 'lacks' }, note('class')] }))).toBe('by its class');
    });

    test('a chain continues exactly once after a retry if the task has not cleared request.chain', async ({
      expect,
    }) => {
      expect(valueOf(await workflows.run({ chain: [stop('never'), note('never')] }))).toBe('noted');
      expect(await callsOf('never')).toEqual(["('never',)"]);
    });

    test("a chain in a chord's header that ends early gives the chord its last result", async ({ expect }) => {
      const header = [{ chain: [stop('assign'), note('header')] }, { task: 'same', args: [2] }];
      expect(valueOf(await runSent({ chord: { header, body: { task: 'same' } } }))).toEqual(['assign', 2]);
    });

    test('callbacks that a task clears from its request are not called, and the chain goes on', async ({ expect }) => {
      const ended = await workflows.run({ chain: [{ ...stop('callbacks'), link: [note('cleared')] }, note('next')] });
      expect([valueOf(ended), await callsOf('cleared')]).toEqual(['noted', []]);
      expect(ended.summary.endedChains).toBe('task stop (spec.chain[0]) cleared its callbacks');
    });

    test.for([
      ['SUCCESS', 'ignores', /^said$/, []],
      ['FAILURE', 'ignores', /^Failed: .*KeyError/, []],
      ['SUCCESS', 'returns', /^noted$/, ["('returned',)", "('returned',)"]],
      ['FAILURE', 'returns', /^noted$/, ["('returned',)", "('returned',)"]],
      ['SUCCESS', 'is replaced', /^noted$/, ["('replaced',)", "('replaced',)"]],
    ] as const)(
      "a state %s that a task stores itself decides the step's outcome only if the task then raises Ignore (the task %s)",
      async ([state, then, value, calls], { expect }) => {
        const next = { task: 'note', args: [state + then] };
        const ended = await workflows.run({ chain: [{ task: 'says', args: [state, then], link: [next] }, next] });
        expect(valueOf(ended), pod.output()).toMatch(value);
        expect(await callsOf(state + then)).toEqual(calls);
      },
    );

    test.for(['pop', 'edit'])(
      'a task that modifies `request.chain` instead of clearing it fails with ChainChanged, and the error recommends `self.replace` (%s)',
      async (how, { expect }) => {
        const ended = await workflows.run({ chain: [stop(how), note(how), note(how)] });
        expect(valueOf(ended)).toMatch(
          /^Failed: .*ChainChanged.*task stop has changed self\.request\.chain.*self\.replace/,
        );
      },
    );

    test.for([
      ['in order', ['in order', ...twelve]],
      ['and retries', ['and retries', ...twelve]],
      ['and is replaced', ['replaced', ...twelve]],
      ['a chord', ['a chord', [1, 2]]],
      ['lazily', ['lazily', 'lazy']],
      ['and waits', ['and waits', 'noted']],
    ] as const)(
      "a task in a chord's header can add tasks to the chord, and the body gets their results (case: %s)",
      async ([how, values], { expect }) => {
        const header = [
          { task: 'same', args: ['first'] },
          { task: 'adds', args: [how] },
          { task: 'same', args: ['last'] },
        ];
        const ended = await runSent({ chord: { header, body: { task: 'same' } } });
        expect(valueOf(ended), pod.output()).toEqual(['first', ...values, 'last']);
      },
    );

    test("a task that was added to a chord can add more tasks, and its callback gets that task's own result", async ({
      expect,
    }) => {
      const member = { task: 'page', args: [1, 4], link: [note('page')] };
      expect(valueOf(await runSent({ chain: [{ group: [member] }, { task: 'same' }] }))).toEqual([1, 2, 3, 4]);
      expect(await callsOf('page')).toEqual(['(1,)']);
    });

    test.for([
      ['a failure', /^Failed: .*KeyError/],
      ['and fails', /^Failed: .*ValueError.*and fails/],
    ] as const)(
      'a chord fails without running its body if an added task, or the task that added it, fails (case: adds %s)',
      async ([how, failure], { expect }) => {
        const ended = await runSent({ chord: { header: [{ task: 'adds', args: [how] }], body: note(how) } });
        expect(valueOf(ended)).toMatch(failure);
        expect(await callsOf(how)).toEqual([]);
      },
    );

    test('a task in a plain group sees no chord in its request, as in Celery', async ({ expect }) => {
      expect(valueOf(await runSent({ group: [{ task: 'page', args: [1, 2] }] }))).toMatch(/not member of any chord/);
    });
  },
);
