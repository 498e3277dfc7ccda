// Serves the PastWorkflow resource of the data API (`kubectl get pastworkflows`): the history of ended runs, latest
// first, including those whose Workflow has been deleted.
import { pastSelectionOf } from '#core/queues/contents/select-past-workflows.ts';
import { pastWorkflowColumns, showPastWorkflow, type PastWorkflow } from '#core/queues/contents/show-past-workflow.ts';
import { toOpenApiSchema } from '#core/resources/crd/open-api-schema.ts';
import { pastWorkflowSchema } from '#core/resources/queue-contents/past-workflow.ts';
import type { PastRunKey } from '#io/history/history-store.ts';
import { ApiFailure } from '../serving/api-failure.ts';
import { invalidToken } from '../serving/continue-token.ts';
import { deletePastRun, findRunToDelete } from './delete-past-run.ts';
import type { HistoryDeps } from './history-stores.ts';
import { findPastRun, findRunOfSource, pastRuns } from './past-runs.ts';
import type { ObjectRef, Page, Selection, ServedResource } from './served-resource.ts';
import { redactPastWorkflow } from './redacted-runs.ts';

/** The maximum page size, which also applies to requests without a limit. */
const MAX_PAGE_SIZE = 10_000;

/** A page ends after this time even if it is not full, because the API server waits only a minute for a response. */
const PAGE_TIMEOUT_MS = 15_000;

/** Lists, gets and deletes past runs. */
export class PastWorkflows implements ServedResource<PastWorkflow> {
  readonly kind = 'PastWorkflow';
  readonly plural = 'pastworkflows';
  readonly singular = 'pastworkflow';
  readonly shortNames = ['pwf'];
  readonly verbs = ['get', 'list', 'delete'] as const;
  readonly schema = toOpenApiSchema(pastWorkflowSchema);
  readonly columns = pastWorkflowColumns;
  readonly redact = redactPastWorkflow;
  readonly #history: HistoryDeps;

  constructor(history: HistoryDeps) {
    this.#history = history;
  }

  async list({ namespace, labels, fields, limit = MAX_PAGE_SIZE, after }: Selection): Promise<Page<PastWorkflow>> {
    const selection = pastSelectionOf(labels, fields, Date.now());
    if (!selection.ok) throw new ApiFailure('BadRequest', selection.error);
    const { sinceMs, untilMs, isWanted, ...hint } = selection.value;
    const items: PastWorkflow[] = [];
    const warnings: string[] = [];
    // No UID is greater than this one.
    const latest = untilMs === Infinity ? undefined : { endedAtMs: untilMs, uid: 'z' };
    const last = after === undefined ? latest : decodeCursor(after);
    const endsAtMs = performance.now() + PAGE_TIMEOUT_MS;
    for await (const run of pastRuns(this.#history, { namespace, last, hint }, warnings)) {
      if (run.endedAtMs < sinceMs) break;
      const object = showPastWorkflow(run.summary, run.location.namespace);
      if (isWanted(object)) items.push(object);
      if (items.length >= Math.min(limit, MAX_PAGE_SIZE) || performance.now() > endsAtMs)
        return { items, warnings, next: encodeCursor(run) };
    }
    return { items, warnings };
  }

  /** A name without a colon that no Workflow had may be that of a schedule or a template. */
  async get({ namespace, name }: ObjectRef): Promise<PastWorkflow | undefined> {
    const named = await findPastRun(this.#history, { namespace, name });
    const found = named ?? (name.includes(':') ? undefined : await findRunOfSource(this.#history, { namespace, name }));
    return found && showPastWorkflow(found.summary, namespace, found.details);
  }

  async canRemove(ref: ObjectRef): Promise<boolean> {
    return (await findRunToDelete(this.#history, ref)) !== undefined;
  }

  remove(ref: ObjectRef): Promise<boolean> {
    return deletePastRun(this.#history, ref);
  }
}

function encodeCursor({ endedAtMs, uid }: PastRunKey): string {
  return `${endedAtMs}.${uid}`;
}

function decodeCursor(text: string): PastRunKey {
  const [, endedAtMs, uid] = /^(\d+)\.([0-9a-f-]+)$/.exec(text) ?? [];
  if (endedAtMs === undefined || uid === undefined) throw invalidToken();
  return { endedAtMs: Number(endedAtMs), uid };
}
