import { describe, expect, test } from 'vitest';
import { decodeTaskId, encodeTaskId } from '#core/base/task-id.ts';
import { planOf } from '#core/runs/canvas/compile.ts';
import { normalise } from '#core/runs/canvas/normalise.ts';
import { settle } from '../support/fixtures/manual-clock.ts';
import { seen } from './ended-run.ts';
import { RunWorld, type Taken } from './run-world.ts';

const linkError = [{ task: 'told' }];

async function begun(spec: object, asCelery: boolean) {
  const world = new RunWorld();
  const plan = planOf({ ...normalise(spec), sent: { id: 'sent', ...(asCelery ? { asCelery } : {}) } });
  const order = { uid: 'aaaaaaaa-bbbb-4000-8000-000000000000', plan, digest: '', settings: world.settings };
  const driver = await (await world.engine()).begin({ ...order, onChange: () => undefined, router: world.router });
  if (driver === undefined) throw new Error('the run is not there');
  driver.release();
  await settle();
  return { world, driver };
}

/** A worker of ours says that a task raised `Ignore` with a note beside its id. */
async function ignore(world: RunWorld, taken: Taken): Promise<void> {
  const fields = decodeTaskId(taken.id);
  if (fields === undefined) throw new Error(`${taken.id} is not an id of ours`);
  await world.succeed({ ...taken, id: encodeTaskId({ ...fields, kind: 'Note' }) }, null);
}

const endings = {
  raised: (world: RunWorld) => world.fail(world.take()),
  ignored: (world: RunWorld) => ignore(world, world.take()),
  revoked: (world: RunWorld) => world.revoke(world.take()),
  expired: (world: RunWorld) => world.revoke(world.take(), 'expired'),
};

const task = { task: 'a', expires: '1h' };

describe.each([
  { of: 'a task', spec: { ...task, linkError }, ends: ['raised'], told: 'ValueError' },
  { of: 'a task', spec: { ...task, linkError }, ends: ['ignored'] },
  { of: 'a task', spec: { ...task, linkError }, ends: ['revoked'] },
  { of: 'a task', spec: { ...task, linkError }, ends: ['expired'] },
  { of: 'a header', spec: { group: [task], linkError }, ends: ['ignored'] },
  { of: 'a header', spec: { group: [task], linkError }, ends: ['revoked'], told: 'TaskRevokedError' },
  { of: 'a header', spec: { group: [task, task], linkError }, ends: ['ignored', 'raised'], told: 'ValueError' },
] as const)('the errback of $of that ended as $ends', ({ spec, ends, ...row }) => {
  async function toldTypes(asCelery: boolean): Promise<readonly unknown[]> {
    const { world, driver } = await begun(spec, asCelery);
    for (const end of ends) await endings[end](world);
    await world.workAll();
    const { stage, calls } = await seen(world, driver);
    expect(stage).toBe('Ended');
    return calls.filter(([name]) => name === 'told').map(([, [, exc]]) => (exc as { exc_type: string }).exc_type);
  }

  test('is called only if Celery would call it, when the canvas was sent with the `arpeggio_celery` package', async () => {
    expect(await toldTypes(true)).toEqual('told' in row ? [row.told] : []);
  });

  test('is always called when the canvas was not sent with the `arpeggio_celery` package', async () =>
    expect(await toldTypes(false)).toHaveLength(1));
});

test.each([
  { asCelery: true, state: 'Queued' },
  { asCelery: false, state: 'Failed' },
])(
  'a callback has timed out an hour after a cancel, unless its run is in Celery compatibility mode (expected state: $state, compatibility mode: $asCelery)',
  async ({ asCelery, state }) => {
    const { world, driver } = await begun({ task: 'a', link: [{ task: 'slow' }] }, asCelery);
    await world.succeed(world.take(), 1);
    driver.configure({ ...world.settings, cancel: true });
    await world.clock.advance(3_600_000);
    expect((await seen(world, driver)).status.handlers).toMatchObject([{ task: 'slow', state }]);
  },
);
