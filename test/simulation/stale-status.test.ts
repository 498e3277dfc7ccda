import { expect, test } from 'vitest';
import type { KubeClient } from '#io/kube/client.ts';
import { KubeError } from '#io/kube/kube-error.ts';
import { smallWorld } from '../../tools/simulation/runner/exhaustive.ts';
import { Actor } from '../../tools/simulation/kernel/actor.ts';
import { SeededRandom } from '../../tools/simulation/kernel/seeded-random.ts';
import { immutableChain } from '../../tools/simulation/bugs/recovery-bugs.ts';
import type { SurvivingData } from '../../tools/simulation/servers/fake-redis.ts';
import { drawSwarmConfig } from '../../tools/simulation/world-config/swarm-config.ts';
import { World } from '../../tools/simulation/world.ts';

const fate = new Actor('fate');
interface Loss {
  readonly atMs: number;
  readonly remains: SurvivingData;
  /** Of a replica. */
  readonly lagMs: number;
  /** Redis restarts once more, so the new leader opens its connection anew while it cannot write its old copy. */
  readonly restartsAtMs?: number;
}

/** The standby has led for some seconds by then. */
const caughtUpAtMs = 20_000;

/**
 * Redis loses data and the leader dies. The standby has heard only the first `heard` changes of the Workflow when it
 * takes over, and then hears the others one by one.
 */
function worldWithStaleStandby(heard: number, { atMs: lostAtMs, remains, lagMs, restartsAtMs }: Loss): World {
  const small = smallWorld(immutableChain(8), { taskMs: 3_000, hasNoCheckpoints: false }).swarm!;
  const swarm = small(drawSwarmConfig(new SeededRandom(1, 'swarm'), { kinds: [] }));
  let clients = 0;
  const until = (atMs: number): Promise<void> =>
    new Promise((resolve) => world.timeline.at(atMs, fate, 'late', resolve));
  const lagging = (client: KubeClient): KubeClient => {
    const prompt = client.watch.bind(client);
    const watch: KubeClient['watch'] = async function* (request) {
      let nth = 0;
      for await (const line of prompt(request)) {
        if (request.path.endsWith('/workflows') && (nth += 1) > heard) await until(caughtUpAtMs + 100 * nth);
        yield line;
      }
    };
    const answered = client.call.bind(client);
    const call: KubeClient['call'] = (request) => {
      const isRefused = restartsAtMs !== undefined && world.timeline.nowMs < caughtUpAtMs;
      if (!isRefused || !request.path.includes('/workflows/')) return answered(request);
      world.faults.record(`ApiFails!${world.timeline.nowMs}`);
      return Promise.reject(new KubeError('Unreachable', 'the API server is away'));
    };
    return Object.assign(client, { watch, call });
  };
  const kube = (client: KubeClient): KubeClient => ((clients += 1) === 2 ? lagging(client) : client);
  const world: World = new World({ seed: 1, swarm, canvases: [immutableChain(8)], kube });
  world.timeline.at(lostAtMs, fate, 'loss', () => {
    world.faults.record('OperatorCrash!0');
    world.leadership.crash(world.operators[0]!, world.faults.lasts('OperatorCrash!0', 30_000));
    world.home.stop();
    world.home.start(remains, lagMs);
    world.oracle.homeLostData();
    world.fleet.restoreRegistrations();
  });
  if (restartsAtMs !== undefined)
    world.timeline.at(restartsAtMs, fate, 'restart', () => {
      world.faults.record('RedisRestart!0');
      world.home.stop();
      world.home.start('All', 0);
    });
  return world;
}

const losses: readonly (Loss & { readonly what: string })[] = [
  { what: 'everything after the first task', atMs: 4_500, remains: 'Nothing', lagMs: 0 },
  { what: 'everything after several tasks', atMs: 12_000, remains: 'Nothing', lagMs: 0 },
  { what: 'the last nine seconds', atMs: 12_000, remains: 'Replicated', lagMs: 9_000 },
  {
    what: 'the last nine seconds, and restarts again',
    atMs: 12_000,
    remains: 'Replicated',
    lagMs: 9_000,
    restartsAtMs: 17_000,
  },
  { what: 'everything, and restarts again', atMs: 12_000, remains: 'Nothing', lagMs: 0, restartsAtMs: 17_000 },
];

test.for(losses.flatMap((loss) => [1, 2, 3, 4].map((heard) => ({ ...loss, heard }))))(
  "a succeeded task is not rerun after Redis lost $what, even if the new leader's watch cache is stale ($heard events seen)",
  async ({ heard, ...loss }) => {
    const world = worldWithStaleStandby(heard, loss);
    await world.run();
    expect(world.oracle.findings.checked).toContain('P33');
  },
);
