// Benchmark row `fleet`: what 500 and 5,000 Celery pods in 50 pools cost the operator and the dashboard, from zero to
// all pods, through a rollout and a restart of both programs, and back to zero.
import { setTimeout as sleep } from 'node:timers/promises';
import { operatorNamespace } from '../../../test/support/kubernetes/chart.ts';
import type { ApiCluster } from '../../cluster/api-level.ts';
import { tokenIn } from '../../cluster/service-account.ts';
import { apiWrites } from '../api-writes.ts';
import type { BenchOptions } from '../bench-options.ts';
import type { Bench } from '../bench.ts';
import { chainOf } from '../canvases.ts';
import { FleetCycle, type FleetSize } from '../fleet-cycle.ts';
import { cpuSeconds, peakResidentMb } from '../process-usage.ts';
import { type DashboardProcess, memoryLimitBytes, startDashboardProcess } from '../programs.ts';
import { progress } from '../progress.ts';
import { withNamespace } from '../row-isolation.ts';
import type { Figure, Row, Values } from '../row.ts';
import { formatCount, sized, waitMs } from '../size.ts';
import { longestCommandMs } from '../slow-log.ts';
import { slowestChain } from '../slowest-chain.ts';

const CHAIN_INTERVAL_MS = 1_000;
const OBSERVE_MS = 10_000;
const withLimits = { hasMemoryLimits: true };

const figuresOfOneSize: readonly Omit<Figure, 'better'>[] = [
  { key: 'operatorMemory', what: "operator's peak memory, share of its limit", unit: '%', target: 70 },
  { key: 'dashboardMemory', what: "dashboard's peak memory, share of its limit", unit: '%', target: 70 },
  { key: 'cpu', what: "operator's processor time for a pod", unit: 'ms' },
  { key: 'cpuAdded', what: 'the same for each pod beyond the next smaller fleet', unit: 'ms' },
  { key: 'writes', what: "operator's API writes for a pod", unit: '' },
  { key: 'writesAdded', what: 'the same for each pod beyond the next smaller fleet', unit: '' },
  { key: 'rollout', what: 'time to replace all pods', unit: 's' },
  { key: 'steady', what: 'operator while all pods work, share of one core', unit: '%' },
  { key: 'longest', what: 'longest command or script in Redis', unit: 'ms', target: 20 },
  { key: 'restart', what: 'operator started → a chain of 3 has ended', unit: 's' },
  { key: 'chain', what: 'slowest chain of 3 in another namespace', unit: 's', target: 2 },
];
const growing = figuresOfOneSize.filter(({ key }) => key === 'cpu' || key === 'writes');

export const fleetRow: Row = {
  id: 'fleet',
  isHeavy: true,
  figures: (options) => [
    ...Object.entries(sizesOf(options)).flatMap(([name, size]) =>
      figuresOfOneSize.map((figure): Figure => {
        const what = `${formatCount(podsIn(size))} Celery pods in ${size.pools} pools: ${figure.what}`;
        return { ...figure, key: figure.key + name, what, better: 'Lower' };
      }),
    ),
    ...growing.map(({ key, what }): Figure => {
      return { key, what: `growth: ${what} at ten times the pods`, unit: '×', better: 'Lower', target: 1.2 };
    }),
  ],
  ours: measureAllSizes,
};

function sizesOf(options: BenchOptions): Record<'Small' | 'Large', FleetSize> {
  const pools = sized(options, 50);
  const podsPerPool = Math.max(2, Math.ceil(sized(options, 500) / pools));
  return { Small: { pools, podsPerPool }, Large: { pools, podsPerPool: podsPerPool * 10 } };
}

function podsIn({ pools, podsPerPool }: FleetSize): number {
  return pools * podsPerPool;
}

async function measureAllSizes(bench: Bench): Promise<Values> {
  const shown = sizesOf(bench.options);
  // A fleet with one pod in each pool shows the costs that do not depend on the pods.
  const sizes = { Base: { ...shown.Small, podsPerPool: 1 }, ...shown };
  const values: Record<string, number> = {};
  for (const [index, [name, size]] of Object.entries(sizes).entries()) {
    const namespace = `fleet-${name.toLowerCase()}`;
    const measured = await withNamespace(bench, { name: namespace, db: 5 + index }, async (place) => {
      const cycle = new FleetCycle(bench, place, size);
      await cycle.createPools();
      let figures: Values = {};
      const longest = await longestCommandMs(place.redis, async () => {
        figures = await cycle.whileSimulated(() => measure(bench, cycle, namespace, podsIn(size)));
      });
      return { ...figures, longest };
    });
    progress(`  ${name}: ${JSON.stringify(measured)}`);
    for (const [key, value] of Object.entries(measured)) values[key + name] = value;
  }
  type Name = keyof typeof sizes;
  for (const { key } of growing) {
    const total = (name: Name): number => Number(values[key + name]) * podsIn(sizes[name]);
    const added = (from: Name, to: Name): number =>
      (total(to) - total(from)) / (podsIn(sizes[to]) - podsIn(sizes[from]));
    values[key] = Number(values[`${key}Large`]) / Number(values[`${key}Small`]);
    values[`${key}AddedSmall`] = added('Base', 'Small');
    values[`${key}AddedLarge`] = added('Small', 'Large');
  }
  // Later rows get an operator without a limit.
  await bench.operators.stopLeader();
  await bench.operators.startLeader();
  return values;
}

async function measure(bench: Bench, cycle: FleetCycle, namespace: string, pods: number): Promise<Values> {
  // A process keeps memory that it once needed, so each size gets a new operator.
  await restartOperator(bench);
  const token = await viewerToken(bench.cluster, namespace);
  let dashboard = await openDashboard(bench, token);
  const worst = { chain: 0, operatorMemory: 0, dashboardMemory: 0 };
  const step = async (name: string, work: Promise<void>): Promise<{ seconds: number; corePercent: number }> => {
    const beganMs = performance.now();
    const before = cpuSeconds(bench.operatorPid);
    const chain = await slowestChain(bench, work, CHAIN_INTERVAL_MS);
    const seconds = (performance.now() - beganMs) / 1_000;
    const used = cpuSeconds(bench.operatorPid) - before;
    worst.chain = Math.max(worst.chain, chain);
    worst.operatorMemory = Math.max(worst.operatorMemory, memoryPercent(bench, 'operator', bench.operatorPid));
    worst.dashboardMemory = Math.max(worst.dashboardMemory, memoryPercent(bench, 'dashboard', dashboard.pid));
    const operator = `operator ${used.toFixed(1)} s of CPU and ${worst.operatorMemory.toFixed(0)} % of its memory`;
    progress(`  ${pods} pods, ${name}: ${seconds.toFixed(0)} s, ${operator}, slowest chain ${chain.toFixed(2)} s`);
    return { seconds, corePercent: (used / seconds) * 100 };
  };
  try {
    const writesBefore = await operatorWrites(bench);
    const cpuBefore = cpuSeconds(bench.operatorPid);
    await step('scale-up', cycle.scaleUp());
    const { corePercent: steady } = await step('steady', sleep(waitMs(bench.options, OBSERVE_MS)));
    const { seconds: rollout } = await step('rollout', cycle.rollOut());
    const firstCpu = cpuSeconds(bench.operatorPid) - cpuBefore;
    const podNames = cycle.podNames();
    const restart = await restartOperator(bench);
    await dashboard.stop();
    dashboard = await openDashboard(bench, token);
    await step('after the restart', sleep(waitMs(bench.options, OBSERVE_MS)));
    if (podNames.join() !== cycle.podNames().join()) throw new Error('the new operator changed the pods');
    await step('scale-down', cycle.scaleDown());
    const cpu = ((firstCpu + cpuSeconds(bench.operatorPid)) * 1_000) / pods;
    return { ...worst, steady, rollout, restart, cpu, writes: ((await operatorWrites(bench)) - writesBefore) / pods };
  } finally {
    await dashboard.stop();
  }
}

/** Resolves to the seconds from starting the new operator until it has run a chain. */
async function restartOperator({ operators, feed }: Bench): Promise<number> {
  await operators.stopLeader();
  const startedMs = performance.now();
  const [{ atMs }] = await Promise.all([feed.runNext('restart', chainOf(3)), operators.startLeader(withLimits)]);
  return (atMs - startedMs) / 1_000;
}

/** Creates a ServiceAccount that may view the namespace, and returns its token. */
async function viewerToken(cluster: ApiCluster, namespace: string): Promise<string> {
  const rbac = 'rbac.authorization.k8s.io';
  const name = 'viewer';
  const account = { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name } };
  await cluster.api.expect('POST', `/api/v1/namespaces/${namespace}/serviceaccounts`, account);
  await cluster.api.expect('POST', `/apis/${rbac}/v1/namespaces/${namespace}/rolebindings`, {
    apiVersion: `${rbac}/v1`,
    kind: 'RoleBinding',
    metadata: { name },
    roleRef: { apiGroup: rbac, kind: 'ClusterRole', name: 'view' },
    subjects: [{ kind: 'ServiceAccount', name, namespace }],
  });
  return tokenIn(await cluster.asServiceAccount(namespace, name));
}

/** Starts the dashboard's server, and opens a page that follows the workers until the server stops. */
async function openDashboard({ cluster, options }: Bench, token: string): Promise<DashboardProcess> {
  const account = await cluster.asServiceAccount(operatorNamespace, 'arpeggio-dashboard');
  const dashboard = await startDashboardProcess(account, { ...options, ...withLimits });
  const headers = { authorization: `Bearer ${token}` };
  const page = await fetch(`${dashboard.url}/api/changes?topics=workers,pools,queues`, { headers });
  void page.body?.pipeTo(new WritableStream()).catch(() => undefined);
  if (page.ok) return dashboard;
  await dashboard.stop();
  throw new Error(`the dashboard answered ${page.status}`);
}

function memoryPercent({ options }: Bench, program: 'operator' | 'dashboard', pid: number): number {
  return ((peakResidentMb(pid) * 1e6) / memoryLimitBytes(program, options)) * 100;
}

/** Kubernetes itself patches only the status of pods and Deployments. */
function operatorWrites({ api }: Bench): Promise<number> {
  const patches = /resource="(pods|deployments)",.*subresource="",verb="(PATCH|APPLY)"/;
  return apiWrites(api, /resource="(workerpools|taskqueues)",.*subresource="status"/, /resource="configmaps"/, patches);
}
