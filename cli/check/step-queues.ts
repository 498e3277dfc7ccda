// Part of `arpeggio check --app`: routes each step with the TaskQueues in the checked files. Warns if a step has no
// queue, if no WorkerPool consumes its queue, or if the Celery app routes the task elsewhere.
import { defined } from '#core/base/defined.ts';
import type { ReportedRoute } from '#core/runs/from-celery/app/declared-options.ts';
import { buildRouteTable, fallbackQueueName, resolveQueue, type RouteTable } from '#core/queues/routing/route-table.ts';
import type { Finding } from '../manifest/finding.ts';
import { fieldsOf, type Manifest } from '../manifest/manifest.ts';
import type { CheckResult } from './check-manifests.ts';
import { routedQueueOf } from './routed-queue.ts';
import type { ManifestStep } from './manifest-steps.ts';

interface Namespace {
  readonly table: RouteTable;
  /** The TaskQueues that pools consume. Undefined if the files have no pool. */
  readonly served: ReadonlySet<unknown> | undefined;
}

/**
 * Resolves the TaskQueue of each step. All findings are warnings, because a cluster may have more objects than the
 * files.
 */
export class StepQueues {
  readonly #checked: Pick<CheckResult, 'queues' | 'pools'>;
  readonly #namespaces = new Map<string, Namespace>();

  constructor(checked: Pick<CheckResult, 'queues' | 'pools'>) {
    this.#checked = checked;
  }

  /** Returns the name of the step's TaskQueue, even if the files lack it. */
  nameOf(written: ManifestStep): string {
    const found = this.#resolve(written, written.step.queue);
    return found.ok ? found.value.name : (written.step.queue ?? written.spec.defaultQueue ?? fallbackQueueName);
  }

  /** `route` is where the app's Celery clients send the task. */
  findingsOf(written: ManifestStep, route: ReportedRoute | undefined): readonly Finding[] {
    const { step, open, finding } = written;
    if (this.#getNamespace(written.namespace).table.byName.size === 0) return [];
    const escalateTo = open.has('escalateTo') ? undefined : step.retry?.escalateTo;
    const isParameterized = open.has(step.queue === undefined ? 'defaultQueue' : 'queue');
    const problems = [
      isParameterized
        ? undefined
        : (this.#unservedQueueWarning(written, step.queue) ?? this.#routeMismatchWarning(written, route)),
      escalateTo === undefined ? undefined : this.#unservedQueueWarning(written, escalateTo),
    ];
    return problems.flatMap((message) => (message === undefined ? [] : [finding({ severity: 'warning', message })]));
  }

  #unservedQueueWarning(written: ManifestStep, queue: string | undefined): string | undefined {
    const found = this.#resolve(written, queue);
    // A conflict is an error of the TaskQueues, and is reported there.
    if (!found.ok) return found.error.reason === 'NoQueue' ? `among these files, ${found.error.message}` : undefined;
    const { name } = found.value;
    if (this.#getNamespace(written.namespace).served?.has(name) !== false) return undefined;
    return (
      `${written.step.task} is routed to TaskQueue ${name}, but no WorkerPool in these files consumes that ` +
      'queue; add it to the queues of a WorkerPool'
    );
  }

  /** A Workflow does not use the app's router, which surprises users who set `queue=` on a task. */
  #routeMismatchWarning(written: ManifestStep, { queue, isDefault, doubt }: ReportedRoute = {}): string | undefined {
    const { task, queue: named } = written.step;
    const found = this.#resolve(written, named);
    const isRouted = queue !== undefined && isDefault !== true && doubt === undefined;
    if (!isRouted || named !== undefined || !found.ok || found.value.queueName === queue) return undefined;
    return `the app sends ${task} to its queue ${queue}, but a Workflow sends it to TaskQueue ${found.value.name}; add it to the routes of a TaskQueue for ${queue}, or name a queue here`;
  }

  #resolve({ step, spec, namespace }: ManifestStep, queue: string | undefined) {
    const request = { task: step.task, ...defined({ queue, defaultQueue: spec.defaultQueue }) };
    return resolveQueue(this.#getNamespace(namespace).table, request);
  }

  #getNamespace(namespace: string): Namespace {
    return this.#namespaces.getOrInsertComputed(namespace, () => this.#buildNamespace(namespace));
  }

  /** An object without a namespace matches any namespace. */
  #buildNamespace(namespace: string): Namespace {
    const isInNamespace = (each: Manifest): boolean => namespace === '' || [namespace, ''].includes(each.namespace);
    const specOf = ({ value }: Manifest) => fieldsOf(fieldsOf(value)['spec']);
    const queues = this.#checked.queues.filter(isInNamespace).map((queue) => {
      const { tasks } = specOf(queue);
      return { ...routedQueueOf(queue), tasks: Array.isArray(tasks) ? tasks.map(String) : undefined };
    });
    const pools = this.#checked.pools.filter(isInNamespace);
    const served = pools.length === 0 ? undefined : new Set(pools.flatMap((pool) => specOf(pool)['queues']));
    return { table: buildRouteTable(queues), served };
  }
}
