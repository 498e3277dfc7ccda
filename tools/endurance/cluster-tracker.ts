// Tracks a cluster endurance test: it creates the Workflows, polls their statuses and the pool's pods with kubectl, and
// remembers which pods ended and why. The test's oracle evaluates what it has collected.
import type { WorkflowStatus } from '#core/resources/workflow/workflow-status.ts';
import { hasEnded } from '../demo/observation.ts';
import type { Kubectl } from '../demo/kubectl.ts';
import type { TerminatedPod } from './busy-pods.ts';
import type { FaultContext } from './disturbances.ts';
import type { Observations, ObservedWorkflow } from './check-outcomes.ts';
import { parseTaskLog } from './task-log.ts';
import { TASK_LOG_NAME, type PlannedWorkflow } from './workload.ts';
import { apply, NAMESPACE, POOL, redisCli } from './setup.ts';

type Pod = {
  readonly metadata: {
    readonly name: string;
    readonly deletionTimestamp?: string;
    readonly deletionGracePeriodSeconds?: number;
  };
  readonly status?: { readonly containerStatuses?: readonly { readonly restartCount: number }[] };
};
type Workflow = { readonly metadata: { readonly name: string }; readonly status?: WorkflowStatus };

export class ClusterTracker implements FaultContext {
  readonly kubectl: Kubectl;
  readonly #planned = new Map<string, PlannedWorkflow>();
  readonly #statuses = new Map<string, WorkflowStatus>();
  readonly #onEnd = new Map<string, () => void>();
  readonly #endedPods = new Set<string>();
  readonly #terminated = new Map<string, TerminatedPod>();
  #live: readonly string[] = [];
  #terminationReason = '';

  constructor(kubectl: Kubectl) {
    this.kubectl = kubectl;
  }

  readonly pods = (): readonly string[] => this.#live;

  readonly ended = (pod: string): void => {
    this.#endedPods.add(pod);
  };

  /** The pods that were observed while they were terminating. */
  get terminatedPods(): readonly TerminatedPod[] {
    return [...this.#terminated.values()];
  }

  /** Sets the reason that is recorded for the pods that terminate from now on. */
  setTerminationReason(why: string): void {
    this.#terminationReason = why;
  }

  async create(work: PlannedWorkflow): Promise<void> {
    this.#planned.set(work.name, work);
    await apply(this.kubectl, { kind: 'Workflow', metadata: { name: work.name }, spec: work.spec });
  }

  readonly submit = async (work: PlannedWorkflow): Promise<void> => {
    const finished = new Promise<void>((resolve) => this.#onEnd.set(work.name, resolve));
    await this.create(work);
    await finished;
  };

  /** How many workflows have not ended. */
  get open(): number {
    return [...this.#planned.keys()].filter((name) => !hasEnded(this.#statuses.get(name))).length;
  }

  get summary(): string {
    return `${this.#planned.size} workflows made, ${this.open} open, ${this.#live.length} pods`;
  }

  async poll(): Promise<void> {
    const label = `arpeggio.dev/pool=${POOL}`;
    const { items: pods } = await this.kubectl.read<{ items: Pod[] }>(['get', 'pods', '-l', label, '-n', NAMESPACE]);
    const { items } = await this.kubectl.read<{ items: Workflow[] }>(['get', 'workflows', '-n', NAMESPACE]);
    const names = new Set(pods.map(({ metadata }) => metadata.name));
    for (const name of this.#live) if (!names.has(name)) this.#endedPods.add(name);
    const ends = ({ metadata, status }: Pod): boolean =>
      metadata.deletionTimestamp !== undefined || (status?.containerStatuses?.[0]?.restartCount ?? 0) > 0;
    for (const pod of pods.filter(ends)) this.#endedPods.add(pod.metadata.name);
    for (const { metadata } of pods) this.#recordTermination(metadata);
    this.#live = pods
      .filter(({ metadata }) => metadata.deletionTimestamp === undefined)
      .map(({ metadata }) => metadata.name);
    for (const { metadata, status = {} } of items) {
      this.#statuses.set(metadata.name, status);
      if (hasEnded(status)) this.#onEnd.get(metadata.name)?.();
    }
  }

  #recordTermination({ name, deletionTimestamp, deletionGracePeriodSeconds = 0 }: Pod['metadata']): void {
    if (deletionTimestamp === undefined || this.#terminated.has(name)) return;
    const atMs = Date.parse(deletionTimestamp) - deletionGracePeriodSeconds * 1_000;
    this.#terminated.set(name, { name, atMs, why: this.#terminationReason });
  }

  /** The lines of the task log, in order. */
  async lines(): Promise<readonly string[]> {
    return (await redisCli(this.kubectl, 'LRANGE', `${NAMESPACE}:effects:${TASK_LOG_NAME}`, '0', '-1')).split('\n');
  }

  async observations(): Promise<Observations> {
    await this.poll();
    const workflows = [...this.#planned.values()].map(({ name, isHealthy, tasks }): ObservedWorkflow => {
      const status = this.#statuses.get(name);
      const { message = '' } = status?.conditions?.find(({ type }) => type === 'Succeeded') ?? {};
      const outcome = status?.state === 'Succeeded' ? 'Succeeded' : 'Failed';
      return { name, isHealthy, tasks, message, ...(hasEnded(status) ? { outcome } : {}) };
    });
    return { workflows, marks: parseTaskLog(await this.lines()), endedPods: this.#endedPods };
  }
}
