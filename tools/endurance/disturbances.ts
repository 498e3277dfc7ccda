// The faults that the cluster endurance test injects into a real cluster under load: rollouts, killed workers, deleted
// pods, drained nodes, preemption, and a killed operator.
import type { Kubectl } from '../demo/kubectl.ts';
import { leaderOf } from '../demo/leader-of.ts';
import { killPodProcesses } from '../cluster/pod-process.ts';
import { newReleaseWorkflow, type PlannedWorkflow } from './workload.ts';
import { preempt } from './preemption.ts';
import { apply, NAMESPACE, POOL, poolOf, RELEASES } from './setup.ts';

/** What a disturbance needs in order to act on the cluster. */
export interface FaultContext {
  readonly kubectl: Kubectl;
  /** The names of the live worker pods. */
  readonly pods: () => readonly string[];
  /** Creates this Workflow, and resolves when it has ended. */
  readonly submit: (work: PlannedWorkflow) => Promise<void>;
  /** Records that this pod was ended on purpose. */
  readonly ended: (pod: string) => void;
}

type Disturbance = (context: FaultContext, number: number) => Promise<void>;

/** They are applied in rotation, each while tasks are running. */
export const disturbances: readonly (readonly [what: string, Disturbance])[] = [
  ['the pool is restarted', restartPool],
  ['a worker is killed', killWorker],
  ['a release with a new task is rolled out', rollOut],
  ['the pool may have two pods only', ({ kubectl }) => apply(kubectl, poolOf(RELEASES[0], 2))],
  ['a pod is deleted', ({ kubectl, pods }) => onFirst(pods(), (pod) => run(kubectl, ['delete', 'pod', pod]))],
  ['the pool may have six pods', ({ kubectl }) => apply(kubectl, poolOf(RELEASES[0], 6))],
  ['a node is drained', (context) => drain(context)],
  ['a spot node is taken away', loseSpotNode],
  ['the leading operator is killed', killLeader],
  ['urgent work preempts the pods of a node', ({ kubectl }) => preempt(kubectl)],
];

async function run(kubectl: Kubectl, args: readonly string[]): Promise<void> {
  await kubectl.run([...args, '-n', NAMESPACE, ...(args[0] === 'delete' ? ['--wait=false'] : [])]);
}

export function restartPool({ kubectl }: FaultContext): Promise<void> {
  return run(kubectl, ['rollout', 'restart', `deployment/${POOL}`]);
}

async function onFirst(pods: readonly string[], act: (pod: string) => Promise<void>): Promise<void> {
  if (pods[0] !== undefined) await act(pods[0]);
}

function killWorker({ pods, ended }: FaultContext): Promise<void> {
  return onFirst(pods(), (pod) => {
    ended(pod);
    killPodProcesses(pod);
    return Promise.resolve();
  });
}

/**
 * Submits the new task and changes the image together, so that pods of the old release receive a task that they do not
 * know.
 */
async function rollOut({ kubectl, submit }: FaultContext, number: number): Promise<void> {
  const finished = submit(newReleaseWorkflow(`fresh${String(number)}`));
  await apply(kubectl, poolOf(RELEASES[1], 6));
  await finished;
}

/**
 * Clouds give a minute or two of notice, and some only seconds, which is less than pods may need to finish their tasks.
 */
export function loseSpotNode(context: FaultContext): Promise<void> {
  return drain(context, ['--grace-period=10']);
}

export async function drain({ kubectl }: FaultContext, extraFlags: readonly string[] = []): Promise<void> {
  const options = ['--ignore-daemonsets', '--delete-emptydir-data', '--force', '--timeout=60s', ...extraFlags];
  // Tasks that outlast the timeout are interrupted and run again, which is not a failure of the drain.
  await kubectl.run(['drain', 'gpu', ...options]).catch(() => undefined);
  await kubectl.run(['uncordon', 'gpu']);
}

async function killLeader({ kubectl }: FaultContext): Promise<void> {
  killPodProcesses(await leaderOf(kubectl, NAMESPACE));
}
