// The endurance test of graceful shutdown (`npm run endure -- --interrupted N`). It keeps a pool's pods busy,
// terminates them by rollouts, node drains, preemption and spot losses, and checks that each task ends exactly once.
import { setTimeout as sleep } from 'node:timers/promises';
import { durationText } from '../../scripts/command.ts';
import { clusterFolder } from '../cluster/folders.ts';
import { drainOutcomesOf, endedTwice, formatDrainTable, type DrainOutcomes } from './busy-pods.ts';
import { drain, loseSpotNode, restartPool, type FaultContext } from './disturbances.ts';
import { checkOutcomes } from './check-outcomes.ts';
import { steadyWorkflowOf } from './workload.ts';
import { preempt } from './preemption.ts';
import { apply, NAMESPACE, POOL, setUp, steadyPool } from './setup.ts';
import { ClusterTracker } from './cluster-tracker.ts';

const POLL_INTERVAL_MS = 1_000;
/** The number of Workflows that are kept running, which is more work than all pods can do. */
const OPEN_WORKFLOWS = 4;
/** How long to wait for all pods to be busy again before the next interruption. */
const BUSY_TIMEOUT_MS = 120_000;
const END_TIMEOUT_MS = 900_000;
/** The time limit for each pod to be interrupted. If it is exceeded, something is wrong with the cluster. */
const MAX_MS_PER_POD = 120_000;

type Interruption = (context: FaultContext) => Promise<void>;

/** In this order, each finds the pods on the node that it needs. */
const interruptions: readonly (readonly [why: string, Interruption])[] = [
  ['replaced by a rollout', rollOut],
  ['on a drained node', drain],
  ['preempted', ({ kubectl }) => preempt(kubectl)],
  ['on a lost spot node', loseSpotNode],
];

async function rollOut(context: FaultContext): Promise<void> {
  await restartPool(context);
  await context.kubectl.run(['rollout', 'status', `deployment/${POOL}`, '-n', NAMESPACE, '--timeout=180s']);
}

/**
 * Terminates busy pods until `count` have been hit, and reports what became of them and of every task. Resolves to
 * whether the test passed.
 */
export async function interruptPods(count: number): Promise<boolean> {
  const tracker = new ClusterTracker(await setUp(clusterFolder()));
  await apply(tracker.kubectl, steadyPool());
  const began = performance.now();
  const print = (text: string): void => console.log(`${durationText(performance.now() - began).padStart(10)}  ${text}`);
  const end = new AbortController();
  const working = keepBusy(tracker, end.signal);
  await interrupt(tracker, { count, tell: print }).finally(() => end.abort());
  await working;
  print(`nothing more is begun; ${tracker.summary}`);
  for (const endMs = performance.now() + END_TIMEOUT_MS; tracker.open > 0 && performance.now() < endMs;) {
    await tracker.poll();
    await sleep(POLL_INTERVAL_MS);
  }
  const verdict = checkOutcomes(await tracker.observations());
  const lines = await tracker.lines();
  const terminated = drainOutcomesOf(lines, tracker.terminatedPods);
  for (const line of formatDrainTable(terminated)) console.log(line);
  const faults = [...verdict.faults, ...endedTwice(lines)];
  if (podCountOf(terminated) < count) faults.push(`only ${podCountOf(terminated)} busy pods had to go`);
  print(`${verdict.tasks} tasks; ${verdict.explainedRuns} ran again, each since its pod had ended`);
  for (const fault of faults) console.log(`  ✘ ${fault}`);
  console.log(faults.length === 0 ? '✔ each task ended once' : `${faults.length} faults`);
  return faults.length === 0;
}

/** Keeps submitting more work than the pods can do, and polls the cluster every second. */
async function keepBusy(tracker: ClusterTracker, end: AbortSignal): Promise<void> {
  for (let made = 0; !end.aborted;) {
    await tracker.poll();
    if (tracker.open < OPEN_WORKFLOWS) await tracker.create(steadyWorkflowOf(made++));
    else await sleep(POLL_INTERVAL_MS);
  }
}

async function interrupt(
  tracker: ClusterTracker,
  { count, tell }: { readonly count: number; readonly tell: (text: string) => void },
): Promise<void> {
  const endMs = performance.now() + count * MAX_MS_PER_POD;
  for (let at = 0; performance.now() < endMs; at += 1) {
    await untilBusy(tracker);
    const terminated = podCountOf(drainOutcomesOf(await tracker.lines(), tracker.terminatedPods));
    if (terminated >= count) return;
    const [why, act] = interruptions[at % interruptions.length]!;
    tell(`${terminated} busy pods had to go; next: ${why}; ${tracker.summary}`);
    tracker.setTerminationReason(why);
    await act(tracker).catch((error: unknown) => tell(`  failed: ${String(error)}`));
  }
}

/** Waits until every pod has begun a task. */
async function untilBusy(tracker: ClusterTracker): Promise<void> {
  for (const endMs = performance.now() + BUSY_TIMEOUT_MS; performance.now() < endMs;) {
    const lines = await tracker.lines();
    const pods = tracker.pods();
    const isBusy = (pod: string): boolean =>
      lines.some((line) => line.startsWith('began ') && line.includes(` ${pod} `));
    if (pods.length >= steadyPool().spec.replicas && pods.every(isBusy)) return;
    await sleep(POLL_INTERVAL_MS);
  }
}

function podCountOf(terminated: ReadonlyMap<string, DrainOutcomes>): number {
  return [...terminated.values()].reduce((sum, { finished, handedBack }) => sum + finished + handedBack, 0);
}
