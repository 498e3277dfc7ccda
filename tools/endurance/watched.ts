// Tracks a cluster endurance test: it creates the Workflows, polls their statuses and the pool's pods with kubectl, and
// remembers which pods ended and why. The test's oracle evaluates what it has collected.
import type { WorkflowStatus } from '#core/resources/workflow-status.ts';
import { isOver } from '../demo/observation.ts';
import type { Kubectl } from '../demo/kubectl.ts';
import type { AskedPod } from './busy-pods.ts';
import type { Disturber } from './disturbances.ts';
import type { Seen, SeenWorkflow } from './judge.ts';
import { readMarks } from './ledger.ts';
import { RUN, type Work } from './load.ts';
import { apply, NAMESPACE, POOL, redis } from './setup.ts';

type Pod = {
  readonly metadata: {
    readonly name: string;
    readonly deletionTimestamp?: string;
    readonly deletionGracePeriodSeconds?: number;
  };
  readonly status?: { readonly containerStatuses?: readonly { readonly restartCount: number }[] };
};
type Workflow = { readonly metadata: { readonly name: string }; readonly status?: WorkflowStatus };

export class Watched implements Disturber {
  readonly kubectl: Kubectl;
  readonly #works = new Map<string, Work>();
  readonly #statuses = new Map<string, WorkflowStatus>();
  readonly #over = new Map<string, () => void>();
  readonly #endedPods = new Set<string>();
  readonly #asked = new Map<string, AskedPod>();
  #live: readonly string[] = [];
  #why = '';

  constructor(kubectl: Kubectl) {
    this.kubectl = kubectl;
  }

  readonly pods = (): readonly string[] => this.#live;

  readonly ended = (pod: string): void => {
    this.#endedPods.add(pod);
  };

  /** The pods that were observed while they were terminating. */
  get asked(): readonly AskedPod[] {
    return [...this.#asked.values()];
  }

  /** Sets the reason that is recorded for the pods that terminate from now on. */
  because(why: string): void {
    this.#why = why;
  }

  async create(work: Work): Promise<void> {
    this.#works.set(work.name, work);
    await apply(this.kubectl, { kind: 'Workflow', metadata: { name: work.name }, spec: work.spec });
  }

  readonly submit = async (work: Work): Promise<void> => {
    const over = new Promise<void>((resolve) => this.#over.set(work.name, resolve));
    await this.create(work);
    await over;
  };

  /** How many workflows have not ended. */
  get open(): number {
    return [...this.#works.keys()].filter((name) => !isOver(this.#statuses.get(name))).length;
  }

  get summary(): string {
    return `${this.#works.size} workflows made, ${this.open} open, ${this.#live.length} pods`;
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
      if (isOver(status)) this.#over.get(metadata.name)?.();
    }
  }

  #recordTermination({ name, deletionTimestamp, deletionGracePeriodSeconds = 0 }: Pod['metadata']): void {
    if (deletionTimestamp === undefined || this.#asked.has(name)) return;
    const atMs = Date.parse(deletionTimestamp) - deletionGracePeriodSeconds * 1_000;
    this.#asked.set(name, { name, atMs, why: this.#why });
  }

  /** The lines of the task log, in order. */
  async lines(): Promise<readonly string[]> {
    return (await redis(this.kubectl, 'LRANGE', `${NAMESPACE}:effects:${RUN}`, '0', '-1')).split('\n');
  }

  async seen(): Promise<Seen> {
    await this.poll();
    const workflows = [...this.#works.values()].map(({ name, isHealthy, tasks }): SeenWorkflow => {
      const status = this.#statuses.get(name);
      const { message = '' } = status?.conditions?.find(({ type }) => type === 'Succeeded') ?? {};
      const outcome = status?.state === 'Succeeded' ? 'Succeeded' : 'Failed';
      return { name, isHealthy, tasks, message, ...(isOver(status) ? { outcome } : {}) };
    });
    return { workflows, marks: readMarks(await this.lines()), endedPods: this.#endedPods };
  }
}
