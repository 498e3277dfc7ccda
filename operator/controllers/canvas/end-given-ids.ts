// When a sent canvas is rejected, revoked or fails without its tasks getting results, this stores FAILURE or REVOKED
// under the task ids that its Celery client chose. Otherwise a client that waits on one of those ids would wait
// forever.
import { randomUUID } from 'node:crypto';
import { chunksOf } from '#core/base/chunks.ts';
import { nullText } from '#core/base/json-text.ts';
import { encodeException } from '#core/celery/exception.ts';
import { copyUnder } from '#core/celery/result-copy.ts';
import { decodeResultMeta } from '#core/celery/result-meta.ts';
import type { IdsInCanvas } from '#core/from-celery/ids-in-canvas.ts';
import type { Workflow } from '#core/resources/workflow.ts';
import { forEachClientId } from '#core/workflow/publish/given-id.ts';
import { queuesOf, wireNameOf } from '../../observed/routed-queue.ts';
import { queuesWithOwnResults } from '../../observed/own-results.ts';
import {
  endsPerCall,
  failureText,
  requestCopies,
  storeEnds,
  type ClientIdResult,
  type Unsuccessful,
} from '../../runs/given-ids/store-ends.ts';
import type { ControllerDeps } from '../controller-deps.ts';
import { plannedWithApart } from '../workflow/planned-with-apart.ts';
import { outlined } from '../workflow/workflow-plan.ts';
import type { CanvasPorts } from './canvas-ports.ts';
import { idsOfMessage, resultExpiryIn, type CanvasEnd } from './read-canvas.ts';

type ExpiringEnd = Unsuccessful & Pick<ClientIdResult, 'expiry'>;

interface Surroundings {
  readonly ports: CanvasPorts;
  readonly deps: Pick<ControllerDeps, 'reflectors' | 'objectless' | 'nowMs'>;
}

/**
 * Stores the outcome of a canvas that never starts under the client ids of its tasks. `text` is the canvas's message.
 */
export async function endIdsOfMessage(
  text: string,
  { status, exception, given }: CanvasEnd,
  around: Surroundings,
): Promise<void> {
  const failure = { exc: encodeException(exception), traceback: nullText };
  await endIds(given ?? idsOfMessage(text), { status, failure, expiry: resultExpiryIn(text) }, around);
}

/**
 * Stores the outcome of a Workflow, as its client gets it, under the client ids of its tasks that have no result yet.
 */
export async function endIdsOfWorkflow(workflow: Workflow, endText: string, around: Surroundings): Promise<void> {
  const [planned, stored] = [await plannedWithApart(outlined(workflow), around.deps), decodeResultMeta(endText)];
  if (!planned.ok || !stored.ok) return;
  const { plan } = planned.value;
  const status = stored.value.status === 'REVOKED' ? 'REVOKED' : 'FAILURE';
  const end = { status, failure: { exc: stored.value.resultText, traceback: nullText } } as const;
  const [ids, taskQueues] = [new Set<string>(), new Set<string | undefined>()];
  forEachClientId(plan, (id, { role, queue }) => {
    if (role !== 'LinkError') ids.add(id);
    taskQueues.add(queue);
  });
  const all = queuesOf(around.deps.reflectors, around.ports.connection.ref);
  const queues = all.filter(({ metadata }) => taskQueues.has(metadata.name)).map(wireNameOf);
  await endIds({ ids: [...ids], queues }, { ...end, expiry: plan.resultExpiry }, around);
}

async function endIds({ ids, queues }: IdsInCanvas, end: ExpiringEnd, around: Surroundings): Promise<void> {
  const { results, connection } = around.ports;
  const queue = ids.length === 0 ? undefined : queueOfApp(queues, around);
  // A result that is meant for the app's own result backend must not expire before a pool has copied it there.
  const expiry = queue === undefined ? end.expiry : undefined;
  for (const part of chunksOf(ids, endsPerCall)) {
    const textOf = (id: string): string => copyUnder(id, failureText(id, end, around.deps.nowMs()));
    await storeEnds(
      part.map((id) => ({ id, text: textOf(id), replaces: false, expiry })),
      results,
    );
    if (queue === undefined) continue;
    await requestCopies(
      part,
      { broker: connection.ref.name, queue },
      { broker: connection.broker, newTag: randomUUID },
    );
  }
}

/**
 * A queue whose pool can write to the app's own result backend. Any such queue, if the canvas names none that exists.
 */
function queueOfApp(named: readonly string[], { ports, deps: { reflectors } }: Surroundings): string | undefined {
  const { ref } = ports.connection;
  const withOwnResults = queuesWithOwnResults(reflectors.workerPools.group(ref.namespace));
  const all = queuesOf(reflectors, ref);
  const used = all.filter((queue) => named.includes(wireNameOf(queue)));
  const found = (used.length > 0 ? used : all).find(({ metadata }) => withOwnResults.has(metadata.name));
  return found && wireNameOf(found);
}
