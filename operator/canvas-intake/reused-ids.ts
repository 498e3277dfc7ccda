// Runs a canvas whose task id an earlier canvas has had, as Celery does. The later runs of an id get numbered names,
// and the newest owns the result under the id.
import { hash } from 'node:crypto';
import { entries, topLevelSpan } from '#core/base/json-span.ts';
import { mayHaveEnded } from '#core/celery/results/result-meta.ts';
import { decodeString } from '#core/celery/signature.ts';
import type { TaskMessage } from '#core/celery/task-message.ts';
import { runTask } from '#core/runs/from-celery/classify-canvas-message.ts';
import {
  decodeSendId,
  encodeSendId,
  isPublishRetry,
  isRedelivery,
  sendIdHeader,
  type Delivery,
  type FirstRun,
  type SendId,
} from '#core/runs/from-celery/reused-id.ts';
import { readReuseLogs, reuseLogIdOf, storeReuseLog, type ReuseLog } from '#io/canvas-runs/reuse-log.ts';
import type { KubeObject } from '#io/kube/object.ts';
import type { ResultStore } from '#io/results/result-store.ts';
import { runNumberIn, workflowNameOf } from '#io/worker-driven-runs/run-names.ts';
import { sentCanvasOf } from './canvas-workflow.ts';

const digestLength = 12;

/**
 * Undefined if a second message with this id can only be a duplicate: the client has generated the id, or the message
 * has no canvas, but a signal or the name of a template.
 */
export function sendIdOf(message: TaskMessage, text: string): SendId | undefined {
  const { id, headers, replyTo, argsText, kwargsText, eta } = message;
  if (message.task !== runTask || /^\s*\[\s*"/.test(argsText)) return undefined;
  const named = decodeString(headers.get(sendIdHeader));
  // `arpeggio_celery` generates the id of each message that it sends with `as_celery`.
  if (named === id || /"as_celery":\s*true\s*\}\s*$/.test(kwargsText)) return undefined;
  if (named !== undefined) return { content: digestOf(named), publication: digestOf(named) };
  const tag = deliveryTagIn(text) ?? id;
  // Readers of a run do not see `reply_to`, so they cannot use the digest to test a guess of its arguments.
  const content = digestOf([replyTo, eta, ...headers, kwargsText, argsText].join('\n'));
  return { content, publication: tag === id ? '' : digestOf(tag) };
}

/** A message from RabbitMQ has its id there. */
function deliveryTagIn(text: string): string | undefined {
  const span = topLevelSpan(text, 'properties');
  return decodeString(span && entries(text.slice(span[0], span[1]))?.get('delivery_tag')) || undefined;
}

function digestOf(text: string): string {
  return hash('sha256', text).slice(0, digestLength);
}

/** Selects the ids under which an earlier canvas or task has left an outcome or a log. */
export async function selectUsedIds(
  results: Pick<ResultStore, 'preview'>,
  ids: readonly string[],
): Promise<ReadonlySet<string>> {
  const found = ids.length === 0 ? [] : await results.preview([...ids, ...ids.map(reuseLogIdOf)]);
  return new Set(ids.filter((_, at) => isOutcome(found[at]?.head) || found[ids.length + at] !== undefined));
}

function isOutcome(head: string | undefined): boolean {
  return head !== undefined && mayHaveEnded(head);
}

/** What is known of the run that has or recently had a name. */
export interface NamedRun {
  readonly send: SendId | undefined;
  readonly sentAtMs: number;
}

export interface ReusePorts {
  readonly results: Pick<ResultStore, 'read' | 'store' | 'preview' | 'forget'>;
  readonly findRun: (name: string) => Promise<NamedRun | undefined>;
  readonly nowMs: () => number;
}

/**
 * Chooses the name for the run of a canvas whose id may have been used before, and deletes the earlier outcome.
 * Undefined if the message already has its run. A call that is repeated after a crash chooses the same name.
 */
export async function claimRunName(delivery: Delivery, ports: ReusePorts): Promise<string | undefined> {
  const { taskId } = delivery;
  const [log] = await readReuseLogs(ports.results, [taskId]);
  const logged = log?.runs.find(({ send }) => isRedelivery(delivery, decodeSendId(send)));
  const name = logged === undefined ? await newRunName(delivery, log, ports) : workflowNameOf(taskId, logged.number);
  if (name === undefined || (logged !== undefined && (await ports.findRun(name)) !== undefined)) return undefined;
  await ports.results.forget([taskId], { onlyEnded: true });
  return name;
}

async function newRunName(delivery: Delivery, log: ReuseLog | undefined, ports: ReusePorts) {
  const { taskId, send } = delivery;
  const first = await ports.findRun(workflowNameOf(taskId));
  if (first === undefined && log === undefined) return workflowNameOf(taskId);
  if (await isOfFirstRun(delivery, first, log, ports)) return undefined;
  const { runs, first: loggedFirst } = log ?? { runs: [], first: '' };
  let number = (runs[0]?.number ?? 1) + 1;
  // Workflows outlast a log that Redis has lost.
  while ((await ports.findRun(workflowNameOf(taskId, number))) !== undefined) number += 1;
  await storeReuseLog(ports.results, taskId, {
    first: first?.send === undefined ? loggedFirst : encodeSendId(first.send),
    runs: [{ number, send: encodeSendId(send) }, ...runs],
  });
  return workflowNameOf(taskId, number);
}

async function isOfFirstRun(
  delivery: Delivery,
  first: NamedRun | undefined,
  log: ReuseLog | undefined,
  { results, nowMs }: ReusePorts,
): Promise<boolean> {
  const send = first?.send ?? decodeSendId(log?.first);
  if (first === undefined || log !== undefined) return send !== undefined && isRedelivery(delivery, send);
  const [stored] = await results.preview([delivery.taskId]);
  const run: FirstRun = { send, ageMs: nowMs() - first.sentAtMs, hasOutcome: isOutcome(stored?.head) };
  return isRedelivery(delivery, send) || isPublishRetry(delivery, run);
}

/** Whether a later run has the task id of this one, which must then leave the result under that id alone. */
export async function isSuperseded(run: KubeObject, results: Pick<ResultStore, 'read'>): Promise<boolean> {
  const taskId = sentCanvasOf(run)?.taskId;
  if (taskId === undefined) return false;
  const [log] = await readReuseLogs(results, [taskId]);
  if (log === undefined) return false;
  return (runNumberIn(run.metadata.name, taskId) ?? 1) < (log.runs[0]?.number ?? 0);
}
