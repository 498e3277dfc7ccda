// When a sent canvas is rejected, revoked or fails without its tasks getting results, this stores FAILURE or REVOKED
// under the task ids that its Celery client chose. Otherwise a client that waits on one of those ids would wait
// forever.
import { randomUUID } from 'node:crypto';
import { chunksOf } from '#core/base/chunks.ts';
import { nullText } from '#core/base/json-text.ts';
import { encodeException } from '#core/celery/results/exception.ts';
import { copyResultToId } from '#core/celery/results/result-copy.ts';
import { decodeResultMeta } from '#core/celery/results/result-meta.ts';
import type { IdsInCanvas } from '#core/runs/from-celery/ids-in-canvas.ts';
import { isTrimmed, type CachedWorkflow } from '#core/resources/trimmed.ts';
import { forEachClientId } from '#core/runs/workflow/publish/client-id.ts';
import type { Plan } from '#core/runs/canvas/plan.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import { sealedOutlineOf } from '#io/compression/packed-canvas.ts';
import { openWorkflow } from '#io/sealing/sealed-workflow.ts';
import { queuesOf, wireNameOf } from '../observed/task-queues.ts';
import { queuesWithOwnResults } from '../observed/app-result-backend.ts';
import {
  finalResultBatchSize,
  failureText,
  requestCopies,
  storeFinalResults,
  type ClientIdResult,
  type Unsuccessful,
} from '../engine/client-ids/store-final-results.ts';
import type { ControllerDeps } from '../controllers/controller-deps.ts';
import { planWithOffloadedCanvas } from '../controllers/workflow/plan-offloaded-workflow.ts';
import { sentPlanOf, withOutlinedSpec } from '../controllers/workflow/workflow-plan.ts';
import type { CanvasPorts } from './canvas-ports.ts';
import { clientIdsOfMessage, resultExpiryIn, type CanvasRejection } from './read-canvas.ts';

type ExpiringOutcome = Unsuccessful & Pick<ClientIdResult, 'expiry'>;

interface FailIdsContext {
  readonly ports: CanvasPorts;
  readonly deps: Pick<ControllerDeps, 'reflectors' | 'canvasRuns' | 'nowMs' | 'sealKeys'>;
}

/**
 * Stores the outcome of a canvas that never starts under the client ids of its tasks. `text` is the canvas's message.
 */
export async function failClientIdsOfMessage(
  text: string,
  { status, exception, clientIds }: CanvasRejection,
  context: FailIdsContext,
): Promise<void> {
  const failure = { exc: encodeException(exception), traceback: nullText };
  await failClientIds(
    clientIds ?? clientIdsOfMessage(text),
    { status, failure, expiry: resultExpiryIn(text) },
    context,
  );
}

/**
 * Stores the outcome of a Workflow, as its client gets it, under the client ids of its tasks that have no result yet.
 */
export async function failClientIdsOfWorkflow(
  workflow: CachedWorkflow,
  endText: string,
  context: FailIdsContext,
): Promise<void> {
  // A deleted Workflow may be known only in its trimmed form, which lacks the ids.
  if (isTrimmed(workflow)) return;
  const plan = await planWithIds(workflow, context);
  const stored = decodeResultMeta(endText);
  if (plan === undefined || !stored.ok) return;
  const status = stored.value.status === 'REVOKED' ? 'REVOKED' : 'FAILURE';
  const end = { status, failure: { exc: stored.value.resultText, traceback: nullText } } as const;
  const ids = new Set<string>();
  const taskQueues = new Set<string | undefined>();
  forEachClientId(plan, (id, { role, queue }) => {
    if (role !== 'LinkError') ids.add(id);
    taskQueues.add(queue);
  });
  const all = queuesOf(context.deps.reflectors, context.ports.connection.ref);
  const queues = all.filter(({ metadata }) => taskQueues.has(metadata.name)).map(wireNameOf);
  await failClientIds({ ids: [...ids], queues }, { ...end, expiry: plan.resultExpiry }, context);
}

/** The outline of a sealed Workflow has the ids even if the key is lost. */
async function planWithIds(workflow: Workflow, { deps }: FailIdsContext): Promise<Plan | undefined> {
  const opened = await openWorkflow(workflow, deps.sealKeys);
  if (!opened.ok) {
    const outline = opened.error.reason === 'SealKeyMissing' ? sealedOutlineOf(workflow.spec) : undefined;
    return outline && sentPlanOf(workflow, outline);
  }
  const planned = await planWithOffloadedCanvas(withOutlinedSpec(opened.value), deps);
  return planned.ok ? planned.value.plan : undefined;
}

async function failClientIds(
  { ids, queues }: IdsInCanvas,
  end: ExpiringOutcome,
  context: FailIdsContext,
): Promise<void> {
  const { results, connection } = context.ports;
  const queue = ids.length === 0 ? undefined : queueForResultCopies(queues, context);
  // A result that is meant for the app's own result backend must not expire before a pool has copied it there.
  const expiry = queue === undefined ? end.expiry : undefined;
  for (const batch of chunksOf(ids, finalResultBatchSize)) {
    const textOf = (id: string): string => copyResultToId(id, failureText(id, end, context.deps.nowMs()));
    await storeFinalResults(
      batch.map((id) => ({ id, text: textOf(id), replaces: false, expiry })),
      results,
    );
    if (queue === undefined) continue;
    await requestCopies(
      batch,
      { broker: connection.ref.name, queue },
      { broker: connection.broker, newTag: randomUUID },
    );
  }
}

/**
 * A queue whose pool can write to the app's own result backend. Any such queue, if the canvas names none that exists.
 */
function queueForResultCopies(
  named: readonly string[],
  { ports, deps: { reflectors } }: FailIdsContext,
): string | undefined {
  const { ref } = ports.connection;
  const withOwnResults = queuesWithOwnResults(reflectors.workerPools.group(ref.namespace));
  const all = queuesOf(reflectors, ref);
  const used = all.filter((queue) => named.includes(wireNameOf(queue)));
  const found = (used.length > 0 ? used : all).find(({ metadata }) => withOwnResults.has(metadata.name));
  return found && wireNameOf(found);
}
