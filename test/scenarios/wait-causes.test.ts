import { expect, test } from 'vitest';
import type { RunDriver } from '#operator/engine/driver/run-driver.ts';
import { isRoute } from '#operator/engine/ports/route.ts';
import { ApartWorld } from './separate-broker-world.ts';
import { seen } from './ended-run.ts';
import { RunWorld } from './run-world.ts';

const waiting = { task: 'a', waitLimit: '5s' };
const notSent = 'the task was not sent within its waitLimit of 5 s';

async function messageOf(world: RunWorld, driver: RunDriver): Promise<string | undefined> {
  await world.clock.advance(6_000);
  return (await seen(world, driver)).status.failures?.[0]?.message;
}

interface Row {
  readonly says: string;
  readonly spec?: object;
  readonly prepare?: (world: RunWorld) => unknown;
}

test.each<Row>([
  { says: 'spec: no worker picked up the task within its waitLimit of 5 s (queue ' },
  {
    says: 'no worker picked up the task within its waitLimit of 5 s: its TaskQueue was paused',
    prepare: (world) => {
      const { router } = world;
      world.router = (...asked) => {
        const route = router(...asked);
        return isRoute(route) ? { ...route, isPaused: true } : route;
      };
    },
  },
  {
    says: `${notSent}: the Workflow was suspended`,
    prepare: (world) => (world.settings = { ...world.settings, suspended: true }),
  },
  {
    says: `${notSent}: there is no TaskQueue gpu`,
    prepare: (world) => (world.router = () => ({ reason: 'NoQueue', message: 'there is no TaskQueue gpu' })),
  },
  {
    says: `spec.group[1]: ${notSent}: spec.maxParallel limited the run to 1 task at a time`,
    spec: { group: [{ task: 'long' }, waiting] },
    prepare: (world) => (world.settings = { ...world.settings, maxParallel: 1 }),
  },
  {
    says: 'spec.group[1]: the task was not sent before it expired: it was waiting for the cached result of an equal call that Workflow',
    spec: { group: [{}, { expires: '5s' }].map((limit) => ({ task: 'a', cache: { ttl: '1h' }, ...limit })) },
  },
])(
  'the error for an exceeded wait limit says what the task was waiting for: $says',
  async ({ says, spec = waiting, prepare }) => {
    const world = new RunWorld();
    prepare?.(world);
    expect(await messageOf(world, await world.begin(await world.engine(), spec))).toContain(says);
  },
);

test("the error for an exceeded `waitLimit` says so if the broker did not accept the task's message", async () => {
  const world = new ApartWorld();
  const { driver } = await world.begun(waiting);
  expect(await messageOf(world, driver)).toContain(`${notSent}: the broker did not accept its message`);
});
