// An operator process for the simulated year of CronWorkflows. It runs the real CronWorkflow controller without a
// Lease, so two of them may act at the same time.
import type { Log } from '#core/base/log.ts';
import type { Trimmed, TrimmedSchedule, TrimmedTemplate, TrimmedWorkflow } from '#core/resources/trimmed.ts';
import type { CronWorkflow } from '#core/resources/schedules/cron-workflow.ts';
import type { WorkflowTemplate } from '#core/resources/templates/workflow-template.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import type { KubeClient, KubeRequest } from '#io/kube/client.ts';
import { isKubeError } from '#io/kube/kube-error.ts';
import type { KubeObject } from '#io/kube/object.ts';
import { Reflector } from '#io/kube/reflector.ts';
import { resources, type Resource } from '#io/kube/resource.ts';
import { patchStatus } from '#io/kube/patch-status.ts';
import { runController, type Controller } from '#operator/control/controller.ts';
import { createCronWorkflowController } from '#operator/controllers/cron-workflow/cron-workflow-setup.ts';
import type { ScheduleDeps } from '#operator/controllers/cron-workflow/schedule-deps.ts';
import { isUnlisted, onListed } from '#operator/controllers/workflow/scheduled-runs.ts';
import { allNamespaces } from '#operator/partitions/partition.ts';
import { linkedKubeClient, type LinkedKubeClientOptions } from '../servers/linked-kube-client.ts';

export interface YearOperatorOptions extends LinkedKubeClientOptions {
  readonly clockOffsetMs: number;
  /** Called with any error that is not a failed call. */
  readonly failed: (error: unknown) => void;
}

/** Starts the process. Instead of the Workflow controller, it has one that only begins Workflows, by the same rule. */
export function startYearOperator(options: YearOperatorOptions): void {
  const { timeline, client: actor, chance, clockOffsetMs, failed } = options;
  const timers = timeline.timersOf(actor, chance);
  const { signal } = new AbortController();
  const checkLogEntry = ({ err }: { readonly err?: unknown }): void => {
    if (!isKubeError(err)) failed(err);
  };
  const log: Log = { debug: () => undefined, info: () => undefined, warn: checkLogEntry, error: checkLogEntry };
  const client = Object.assign(linkedKubeClient(options), { watch: (request: KubeRequest) => watch(request, options) });
  const reflectorOf = <T extends KubeObject, S extends KubeObject & Trimmed>(resource: Resource) =>
    new Reflector<T, S>({ client, scope: { resource }, namespaces: [], log, timers, inactivityMs: 1e11 });
  const reflectors = {
    cronWorkflows: reflectorOf<CronWorkflow, TrimmedSchedule>(resources.cronWorkflows),
    workflows: reflectorOf<Workflow, TrimmedWorkflow>(resources.workflows),
    workflowTemplates: reflectorOf<WorkflowTemplate, TrimmedTemplate>(resources.workflowTemplates),
  };
  const caches = Object.values(reflectors);
  for (const cache of caches) void cache.run(signal);
  void Promise.all(caches.map(({ synced }) => synced)).then(() => {
    const clock = timeline.clockOf(actor, clockOffsetMs);
    const events = { recordEvent: () => undefined };
    const setup = createCronWorkflowController({
      client,
      reflectors,
      log,
      events,
      timers,
      partition: allNamespaces,
      nowMs: () => clock.nowMs(),
    });
    const loop = { concurrency: setup.concurrency, log, signal, timers };
    setup.wire(runController(setup.controller, loop));
    const beginning = runController(startingController(client, reflectors), loop);
    reflectors.workflows.subscribe(({ key }) => beginning.enqueue(key));
    onListed(reflectors, (key) => beginning.enqueue(key));
  });
}

function startingController(client: KubeClient, reflectors: ScheduleDeps['reflectors']): Controller {
  return {
    name: 'workflow',
    reconcile: async (key) => {
      const workflow = reflectors.workflows.get(key);
      if (workflow === undefined || workflow.status !== undefined || isUnlisted(workflow, reflectors)) return undefined;
      await patchStatus(client, resources.workflows, workflow, { state: 'Running' });
      return undefined;
    },
  };
}

/** A watch that lags and never ends. Bookmarks and timeouts would take most of the year's processor time. */
async function* watch(request: KubeRequest, { api, timeline, client, faults, lagMs }: YearOperatorOptions) {
  const lines: string[] = [];
  let wake = (): void => undefined;
  let arrivesAtMs = 0;
  const listener = (line: string): void => {
    if (client.isDead) {
      stop();
      return;
    }
    const late = faults.maybeInject('WatchLag', client.name);
    arrivesAtMs = Math.max(
      timeline.nowMs + (late === undefined ? lagMs : faults.size(late, 50, 15_000)),
      arrivesAtMs + 1,
    );
    timeline.at(arrivesAtMs, client, 'watch line', () => {
      lines.push(line);
      wake();
    });
  };
  const stop = api.watch(request, { listener, onKill: () => undefined });
  for (;;) {
    yield* lines.splice(0);
    if (lines.length === 0) await new Promise<void>((resolve) => (wake = resolve));
  }
}
