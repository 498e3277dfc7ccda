// The CronWorkflow controller. Each reconcile creates the Workflow that is due, writes status, cancels runs that are
// replaced and deletes those beyond the history limits. `decideSchedule` makes the decisions.
import { fail, ok, type Result } from '#core/base/result.ts';
import { truncateText } from '#core/base/truncate.ts';
import { apiVersion } from '#core/resources/api-group.ts';
import { keptSpecOf, type CachedWorkflow } from '#core/resources/trimmed.ts';
import type { CronWorkflow } from '#core/resources/schedules/cron-workflow.ts';
import { summariseProblems } from '#core/resources/validation/spec-problem.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import { decideSchedule, withStarted } from '#core/runs/schedules/decide-schedule.ts';
import type { ScheduleDecision, ScheduledRunRequest, ScheduleState } from '#core/runs/schedules/schedule-decision.ts';
import { surplusRuns, type OwnedRuns } from '#core/runs/schedules/ended-runs.ts';
import { runSpecOf, templateCausesOf } from '#core/runs/schedules/run-spec.ts';
import { zonedRunTimes } from '#core/runs/schedules/run-times.ts';
import { runMetadata, scheduledRunOf } from '#core/runs/schedules/scheduled-run.ts';
import type { KubeClient } from '#io/kube/client.ts';
import { isKubeError, KubeError } from '#io/kube/kube-error.ts';
import { resources } from '#io/kube/resource.ts';
import { deleteObject, patchSpec, createObject, readObject } from '#io/kube/verbs.ts';
import type { Controller, Requeue } from '../../control/controller.ts';
import { StatusWriter } from '../../control/status-writer.ts';
import type { OwnedWorkflows } from './owned-workflows.ts';
import type { ScheduleDeps } from './schedule-deps.ts';
import { ParsedSchedules, type ParsedCronWorkflow } from './parsed-schedules.ts';
import { recordSkips, scheduleStatus } from './schedule-status.ts';

/** Maximum delay until the next reconcile. A Node timer that is set for more than 24 days fires immediately. */
const maxRequeueDelayMs = 7 * 86_400_000;
const createRetryIntervalMs = 15_000;
/**
 * Maximum number of Workflows deleted in one reconcile, so that a lowered history limit does not delay other schedules.
 */
const deletionsPerPass = 10;

const refused = (message: string): Created =>
  fail({ reason: 'Refused', message: truncateText(message, 1_000) } as const);

/** Starts the runs of CronWorkflows. All state that must survive a restart is in their status. */
export class CronWorkflowController implements Controller {
  readonly name = 'cron-workflow';
  readonly #deps: ScheduleDeps;
  readonly #owned: OwnedWorkflows;
  readonly #parsedSchedules: ParsedSchedules;
  readonly #writer: StatusWriter<CronWorkflow>;

  constructor(deps: ScheduleDeps, owned: OwnedWorkflows) {
    const { client, reflectors, timers } = deps;
    this.#deps = deps;
    this.#owned = owned;
    this.#parsedSchedules = new ParsedSchedules(deps);
    const reflector = reflectors.cronWorkflows;
    this.#writer = new StatusWriter({ client, resource: resources.cronWorkflows, reflector, quietMs: 0, timers });
  }

  async reconcile(key: string): Promise<Requeue | undefined> {
    const { reflectors, client } = this.#deps;
    const schedule = reflectors.cronWorkflows.get(key);
    if (schedule === undefined || schedule.metadata.deletionTimestamp !== undefined) {
      for (const cache of [this.#owned, this.#parsedSchedules, this.#writer]) cache.forget(key);
      return undefined;
    }
    return reflectors.cronWorkflows.whole.use(schedule, client, (whole) => this.#reconcile(whole));
  }

  async #reconcile(schedule: CronWorkflow): Promise<Requeue> {
    const { nowMs } = this.#deps;
    const runs = await this.#owned.of(schedule);
    const decision = await this.#decideAndCreate(schedule, runs);
    const status = scheduleStatus(schedule, decision, nowMs());
    await this.#writer.write(schedule, status);
    recordSkips(this.#deps, schedule, status);
    for (const workflow of decision.cancel ?? []) await this.#cancel(workflow);
    const surplus = surplusRuns({ ...schedule, status }, runs.present).slice(0, deletionsPerPass);
    for (const { metadata } of surplus) {
      const { uid, resourceVersion } = metadata;
      await deleteObject(this.#deps.client, resources.workflows, metadata, { uid, resourceVersion });
    }
    return { requeueAfterMs: Math.min(decision.wakeAtMs - nowMs(), maxRequeueDelayMs) };
  }

  async #decideAndCreate(schedule: CronWorkflow, runs: OwnedRuns): Promise<ScheduleDecision> {
    const read = await this.#parsedSchedules.of(schedule);
    let facts = { ...read, schedule, runs, nowMs: this.#deps.nowMs() };
    let decision = decideSchedule(facts);
    if (decision.skipsFor !== undefined) {
      // A skip cannot be undone, and the watch cache may still show a run as active that has ended.
      facts = { ...facts, runs: await this.#owned.reread(runs, decision.skipsFor) };
      decision = decideSchedule(facts);
    }
    const { start: order } = decision;
    if (order === undefined) return decision;
    const created = await createScheduledRun(this.#deps.client, schedule, { ...read, order });
    if (created.ok) return { ...decision, status: withStarted(decision.status, order, created.value.metadata) };
    const waiting = decideSchedule({ ...facts, obstacle: created.error });
    return { ...waiting, wakeAtMs: Math.min(waiting.wakeAtMs, facts.nowMs + createRetryIntervalMs) };
  }

  async #cancel(workflow: CachedWorkflow): Promise<void> {
    if (keptSpecOf(workflow).cancel === true) return;
    try {
      await patchSpec(this.#deps.client, resources.workflows, workflow, { cancel: true });
    } catch (error) {
      if (!isKubeError(error, 'NotFound')) throw error;
    }
  }
}

type Created = Result<Workflow, ScheduleState>;

/**
 * Creates the Workflow for one scheduled time of a CronWorkflow. It is idempotent: a retry finds the Workflow that an
 * earlier try created. The Workflow does not start until the status of the CronWorkflow lists it. Throws a `KubeError`
 * if the failure may be transient.
 */
async function createScheduledRun(
  client: KubeClient,
  schedule: CronWorkflow,
  { order, reading: { timetable }, templates }: ParsedCronWorkflow & { readonly order: ScheduledRunRequest },
): Promise<Created> {
  const spec = runSpecOf(schedule.spec, timetable === undefined ? order : zonedRunTimes(order, timetable), templates);
  if (!spec.ok)
    return fail({
      reason: 'TemplateNotReady',
      message: summariseProblems(spec.error),
      causes: templateCausesOf(schedule.spec, templates),
    } as const);
  const metadata = runMetadata(schedule, order);
  try {
    const workflow = { apiVersion, kind: 'Workflow', metadata, spec: spec.value };
    return ok(await createObject<Workflow>(client, resources.workflows, workflow));
  } catch (error) {
    if (isKubeError(error, 'AlreadyExists')) return findRun(client, schedule, metadata.name);
    if (!isKubeError(error) || error.retryable) throw error;
    return refused(error.message);
  }
}

async function findRun(client: KubeClient, { metadata }: CronWorkflow, name: string): Promise<Created> {
  const found = await readObject<Workflow>(client, resources.workflows, { namespace: metadata.namespace, name });
  if (found === undefined) throw new KubeError('Conflict', `Workflow ${name} was deleted concurrently`);
  if (scheduledRunOf(found)?.schedule.uid === metadata.uid) return ok(found);
  return refused(
    `a Workflow named ${name} already exists, and this CronWorkflow did not create it; delete that Workflow`,
  );
}
