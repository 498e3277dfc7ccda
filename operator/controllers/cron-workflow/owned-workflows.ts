// An index of the Workflows that each CronWorkflow has created. The watch updates it, and the CronWorkflow controller
// reads it.
import type { CachedWorkflow } from '#core/resources/trimmed.ts';
import type { CronWorkflow } from '#core/resources/schedules/cron-workflow.ts';
import type { OwnedRuns } from '#core/runs/schedules/ended-runs.ts';
import { scheduledRunOf } from '#core/runs/schedules/scheduled-run.ts';
import { keyOf } from '#io/kube/object.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import type { Change } from '#io/kube/object-store.ts';
import { resources } from '#io/kube/resource.ts';
import { readObject } from '#io/kube/verbs.ts';
import type { ScheduleDeps } from './schedule-deps.ts';

/** The Workflows of each schedule, by the key of the schedule. */
export class OwnedWorkflows {
  readonly #deps: ScheduleDeps;
  readonly #present = new Map<string, Map<string, CachedWorkflow>>();
  /** A Workflow with a short `ttlAfterFinished` may be deleted before its schedule has recorded its outcome. */
  readonly #deleted = new Map<string, CachedWorkflow[]>();

  constructor(deps: ScheduleDeps) {
    this.#deps = deps;
  }

  /** Applies a watch event. Returns the keys of the schedules that need to be reconciled. */
  onChange({ object, previous }: Change<CachedWorkflow>): readonly string[] {
    const [before, after] = [previous, object].map((each) => each && ownerKeyOf(each));
    if (before !== undefined && previous !== undefined) this.#remove(before, previous, object === undefined);
    if (after !== undefined && object !== undefined)
      this.#present.set(
        after,
        (this.#present.get(after) ?? new Map<string, CachedWorkflow>()).set(object.metadata.name, object),
      );
    if (before === after && lifecycleOf(previous) === lifecycleOf(object)) return [];
    return [before, after].filter((key) => key !== undefined);
  }

  #remove(key: string, workflow: CachedWorkflow, isDeleted: boolean): void {
    const owned = this.#present.get(key);
    owned?.delete(workflow.metadata.name);
    if (owned?.size === 0) this.#present.delete(key);
    if (isDeleted) this.#deleted.set(key, [...(this.#deleted.get(key) ?? []), workflow]);
  }

  /**
   * Returns the schedule's runs. An active run that the watch cache lacks may be too new, so it is read from the API
   * server.
   */
  async of(schedule: CronWorkflow): Promise<OwnedRuns> {
    const { namespace, uid } = schedule.metadata;
    const active = schedule.status?.active ?? [];
    const key = keyOf(schedule);
    const deleted = this.#keepDeleted(key, new Set(active.map((run) => run.uid)));
    const owned = this.#present.get(key)?.values() ?? [];
    const present = [...owned].filter((workflow) => scheduledRunOf(workflow)?.schedule.uid === uid);
    const known = new Set([...present, ...deleted].map(({ metadata }) => metadata.uid));
    for (const run of active.filter((each) => !known.has(each.uid))) {
      const read = await readObject<Workflow>(this.#deps.client, resources.workflows, {
        namespace,
        name: run.workflow,
      });
      if (read?.metadata.uid === run.uid && ownerKeyOf(read) === key) present.push(read);
    }
    return { present, deleted };
  }

  #keepDeleted(key: string, listed: ReadonlySet<string>): readonly CachedWorkflow[] {
    const deleted = (this.#deleted.get(key) ?? []).filter(({ metadata }) => listed.has(metadata.uid));
    if (deleted.length === 0) this.#deleted.delete(key);
    else this.#deleted.set(key, deleted);
    return deleted;
  }

  /** Returns the same runs, with those in `stale` read again from the API server. */
  async reread({ present, deleted }: OwnedRuns, stale: readonly CachedWorkflow[]): Promise<OwnedRuns> {
    const current = present.filter((workflow) => !stale.includes(workflow));
    for (const { metadata } of stale) {
      const read = await readObject<Workflow>(this.#deps.client, resources.workflows, metadata);
      if (read?.metadata.uid === metadata.uid) current.push(read);
    }
    return { present: current, deleted };
  }

  forget(key: string): void {
    this.#deleted.delete(key);
  }
}

function ownerKeyOf(workflow: CachedWorkflow): string | undefined {
  const run = scheduledRunOf(workflow);
  return run && `${workflow.metadata.namespace}/${run.schedule.name}`;
}

/** The fields of a Workflow that matter to its schedule. They leave out the many changes while it runs. */
function lifecycleOf(workflow: CachedWorkflow | undefined): string {
  return `${workflow?.metadata.uid} ${workflow?.metadata.deletionTimestamp} ${workflow?.status?.finishedAt}`;
}
