import { describe, expect, test } from 'vitest';
import type { JsonText } from '#core/base/json-text.ts';
import { fail, ok } from '#core/base/result.ts';
import { encodeResultMeta } from '#core/celery/results/result-meta.ts';
import { readError, decodeFailure } from '#core/runs/workflow/state/failure.ts';
import type { RunDriver } from '#operator/engine/driver/run-driver.ts';
import type { RunEngine } from '#operator/engine/run-engine.ts';
import type { RunLog } from '#operator/engine/ports/run-ports.ts';
import { settle } from '../support/fixtures/manual-clock.ts';
import { RunWorld, type Taken } from './run-world.ts';

/** A world whose queue Celery's workers serve: `busy` says who runs what, `uptimes` who there is. */
class CeleryWorld extends RunWorld {
  readonly busy = new Map<string, string>();
  uptimes: Readonly<Record<string, number>> = { 'celery@a': 3_600_000, 'celery@b': 3_600_000 };
  silence: string | undefined;
  asked = 0;
  readonly warnings: string[] = [];

  constructor() {
    super();
    const { router } = this;
    this.router = (task, queue) => ({
      ...router(task, queue),
      isWatched: false,
      queriesWorkers: true,
      carriesErrbacks: true,
    });
    this.census = (ids) => {
      this.asked += 1;
      const holders = new Map([...this.busy].filter(([id]) => ids.has(id)));
      return {
        holders,
        workers: this.silence === undefined ? ok(new Map(Object.entries(this.uptimes))) : fail(this.silence),
      };
    };
  }

  /** A worker takes it and acknowledges at once: from now on only the worker knows of it. */
  takeEarly(nodename = 'celery@a'): Taken {
    const taken = this.take();
    this.taken.delete(taken.id);
    this.busy.set(taken.id, nodename);
    return taken;
  }

  /** The worker is done with it, and says nothing. */
  drop({ id }: Taken): void {
    this.busy.delete(id);
  }

  async started({ id }: Taken, nodename: string): Promise<void> {
    const resultText = JSON.stringify({ pid: 7, hostname: nodename }) as JsonText;
    await this.results.store([{ id, text: encodeResultMeta({ id, status: 'STARTED', resultText, dateDone: null }) }]);
    await settle();
  }

  /** An engine that has swept once. */
  async listening(): Promise<RunEngine> {
    const log: RunLog = { info: () => undefined, warn: (_fields, message) => void this.warnings.push(message) };
    const engine = await this.engine({ log });
    await this.clock.advance(5_000);
    return engine;
  }

  async begun(spec: object = { task: 'add' }): Promise<RunDriver> {
    return this.begin(await this.listening(), spec);
  }
}

/** Its workers live on, and tell so in whole seconds. */
function ageing(world: CeleryWorld): CeleryWorld['census'] {
  const { census, clock, uptimes } = world;
  return (ids) => {
    const lived = Object.entries(uptimes).map(([nodename, ms]) => [
      nodename,
      ms + Math.round(clock.nowMs() / 1e3) * 1e3,
    ]);
    world.uptimes = Object.fromEntries(lived) as Record<string, number>;
    return census(ids);
  };
}

function stateOf(driver: RunDriver): string {
  return driver.run.view.evaluation.states[0] ?? '';
}

function failureOf(driver: RunDriver): { readonly type: string; readonly message: string } {
  return readError(decodeFailure(driver.run.view.state.kept.get(0)).exc);
}

describe("a Workflow's Celery task whose message is neither queued nor held unacknowledged", () => {
  test('is not treated as lost while its worker runs it, and the operator asks the workers about it at growing intervals', async () => {
    const world = new CeleryWorld();
    const driver = await world.begun();
    const taken = world.takeEarly();
    await world.clock.advance(3_600_000);
    expect(world.waiting).toEqual([]);
    expect(world.asked).toBeGreaterThan(50);
    expect(world.asked).toBeLessThan(70);
    await world.succeed(taken, 4);
    expect(stateOf(driver)).toBe('Succeeded');
  });

  test('does not make the operator query the workers as long as the run keeps making progress', async () => {
    const world = new CeleryWorld();
    await world.begun({ chain: [{ task: 'add', args: [1] }, { task: 'add' }, { task: 'add' }] });
    for (let step = 0; step < 3; step += 1) {
      const taken = world.takeEarly();
      await world.clock.advance(4_000);
      await world.succeed(taken, 1);
    }
    expect(world.asked).toBe(0);
  });

  test('runs again when its worker is gone', async () => {
    const world = new CeleryWorld();
    const driver = await world.begun();
    const lost = world.takeEarly();
    await world.clock.advance(20_000);
    world.drop(lost);
    world.uptimes = { 'celery@b': 3_600_000 };
    await world.clock.advance(120_000);
    const again = world.takeEarly('celery@b');
    expect(again.id).not.toBe(lost.id);
    await world.succeed(again, 4);
    expect(stateOf(driver)).toBe('Succeeded');
  });

  test('runs again when a different process now has the name of its worker', async () => {
    const world = new CeleryWorld();
    await world.begun();
    const lost = world.takeEarly();
    await world.clock.advance(20_000);
    world.drop(lost);
    world.uptimes = { 'celery@a': 2_000, 'celery@b': 3_600_000 };
    await world.clock.advance(10_000);
    await world.clock.advance(50_000);
    expect(world.take().id).not.toBe(lost.id);
  });

  test('is resent three times and then fails with WorkerLost, if workers keep restarting', async () => {
    const world = new CeleryWorld();
    const driver = await world.begun();
    for (let attempt = 0; attempt <= 3; attempt += 1) {
      world.drop(world.takeEarly());
      world.uptimes = { [`celery@${attempt}`]: 1_000 };
      await world.clock.advance(20_000);
    }
    expect(world.waiting).toEqual([]);
    expect(failureOf(driver).type).toBe('WorkerLost');
  });

  test('is resent once and then fails with NoResult, if no worker has died', async () => {
    const world = new CeleryWorld();
    world.census = ageing(world);
    const driver = await world.begun();
    for (let attempt = 0; attempt <= 1; attempt += 1) {
      world.drop(world.takeEarly());
      await world.clock.advance(20_000);
    }
    expect(world.waiting).toEqual([]);
    expect(failureOf(driver)).toMatchObject({ type: 'NoResult' });
    expect(failureOf(driver).message).toContain('the worker finished with the task');
  });

  test('fails with NoResult when its worker is alive and has finished the task without a result', async () => {
    const world = new CeleryWorld();
    const driver = await world.begun();
    const taken = world.takeEarly();
    await world.clock.advance(20_000);
    world.drop(taken);
    await world.clock.advance(60_000);
    expect(world.waiting).toEqual([]);
    expect(failureOf(driver)).toMatchObject({ type: 'NoResult' });
    expect(failureOf(driver).message).toContain('celery@a');
  });

  test('fails with NoResult when the worker that stored STARTED no longer runs the task', async () => {
    const world = new CeleryWorld();
    const driver = await world.begun({ task: 'add', linkError: [{ task: 'told' }] });
    const taken = world.takeEarly();
    await world.started(taken, 'celery@b');
    world.drop(taken);
    await world.clock.advance(30_000);
    expect(failureOf(driver)).toMatchObject({ type: 'NoResult' });
    expect(world.take().task).toBe('celery.chord_unlock');
  });

  test('is retried after failing with NoResult if `retry.for` names that error', async () => {
    const world = new CeleryWorld();
    await world.begun({ task: 'add', retry: { maxRetries: 1, for: ['NoResult'], backoff: '1s' } });
    const taken = world.takeEarly();
    await world.started(taken, 'celery@b');
    world.drop(taken);
    await world.clock.advance(30_000);
    expect(world.take().id).not.toBe(taken.id);
  });

  test('is also resent if the task is an errback', async () => {
    const world = new CeleryWorld();
    const driver = await world.begun({ task: 'boom', linkError: [{ task: 'told' }] });
    await world.fail(world.take());
    const lost = world.takeEarly();
    expect(lost.task).toBe('celery.chord_unlock');
    world.drop(lost);
    await world.clock.advance(20_000);
    const again = world.take();
    expect([again.task, again.id === lost.id]).toEqual(['celery.chord_unlock', false]);
    expect(driver.run.view.evaluation.stage).toBe('Finalizing');
  });

  test('is not resent while some worker does not answer the operator, and the silent worker is reported once', async () => {
    const world = new CeleryWorld();
    const driver = await world.begun();
    world.silence = '1 of 2 workers did not reply';
    world.drop(world.takeEarly());
    await world.clock.advance(600_000);
    expect(world.waiting).toEqual([]);
    expect(stateOf(driver)).toBe('Active');
    expect(world.warnings).toEqual([
      'cannot determine yet what happened to a task that is no longer queued, because the query to the Celery workers was inconclusive',
    ]);
    world.silence = undefined;
    await world.clock.advance(30_000);
    expect(world.waiting).toHaveLength(1);
  });

  test('is not resent while a worker that may be running it shuts down, for at most ten minutes', async () => {
    const world = new CeleryWorld();
    await world.begun();
    const taken = world.takeEarly();
    await world.clock.advance(20_000);
    world.leaves('celery@a');
    world.drop(taken);
    world.uptimes = { 'celery@b': 3_600_000 };
    await world.clock.advance(590_000);
    expect(world.waiting).toEqual([]);
    await world.clock.advance(60_000);
    expect(world.waiting).toHaveLength(1);
  });

  test('is resent after at most ten minutes, however often other workers shut down', async () => {
    const world = new CeleryWorld();
    await world.begun();
    world.drop(world.takeEarly());
    for (let left = 0; left < 3; left += 1) {
      world.leaves(`celery@c${left}`);
      await world.clock.advance(290_000);
    }
    expect(world.waiting).toHaveLength(1);
  });

  test('is resent only after ten minutes if its worker disappeared while the operator was restarting', async () => {
    const world = new CeleryWorld();
    const before = await world.listening();
    await world.begin(before, { task: 'add' });
    const taken = world.takeEarly();
    await world.started(taken, 'celery@a');
    await world.clock.advance(20_000);
    before.close();
    world.drop(taken);
    world.uptimes = { 'celery@b': 3_600_000 };
    await world.begun();
    await world.clock.advance(590_000);
    expect(world.waiting).toEqual([]);
    await world.clock.advance(60_000);
    expect(world.waiting).toHaveLength(1);
  });

  test("is not resent at once if its worker may have begun to shut down during the operator's restart", async () => {
    const world = new CeleryWorld();
    const before = await world.listening();
    await world.begin(before, { task: 'add' });
    world.drop(world.takeEarly());
    before.close();
    await world.clock.advance(200);
    world.uptimes = { 'celery@b': 3_600_000 };
    await world.begin(await world.engine(), { task: 'add' });
    await world.clock.advance(590_000);
    expect(world.waiting).toEqual([]);
  });

  test('is resent within a minute if its worker dies after a restarted operator has seen the task running', async () => {
    const world = new CeleryWorld();
    const before = await world.listening();
    await world.begin(before, { task: 'add' });
    const taken = world.takeEarly();
    before.close();
    await world.begun();
    await world.clock.advance(20_000);
    world.drop(taken);
    world.uptimes = { 'celery@b': 3_600_000 };
    await world.clock.advance(60_000);
    expect(world.waiting).toHaveLength(1);
  });

  test('is resent within a minute if its message disappears after a restarted operator has seen it in the queue', async () => {
    const world = new CeleryWorld();
    const before = await world.listening();
    await world.begin(before, { task: 'add' });
    await world.clock.advance(20_000);
    before.close();
    await world.begun();
    await world.clock.advance(20_000);
    world.drop(world.takeEarly());
    await world.clock.advance(60_000);
    expect(world.waiting).toHaveLength(1);
  });

  test('keeps a result that arrives while the operator decides whether it is lost', async () => {
    const world = new CeleryWorld();
    const driver = await world.begun();
    const taken = world.takeEarly();
    world.drop(taken);
    const { census } = world;
    world.census = (ids) => {
      if (world.asked === 1) void world.succeed(taken, 4);
      return census(ids);
    };
    await world.clock.advance(60_000);
    expect(world.waiting).toEqual([]);
    expect(stateOf(driver)).toBe('Succeeded');
  });

  test('is not resent, and no worker is asked about it, if its queue is on a different broker than the run', async () => {
    const world = new CeleryWorld();
    const { router } = world;
    world.router = (task, queue) => ({ ...router(task, queue), queriesWorkers: false });
    await world.begun();
    world.drop(world.takeEarly());
    await world.clock.advance(600_000);
    expect([world.asked, world.waiting]).toEqual([0, []]);
  });
});
