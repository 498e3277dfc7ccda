// Builds the call of an errback (`linkError`) in one of two forms: as an ordinary task that receives
// `(request, exc, traceback)`, or inside a carrier, a message that makes an unmodified Celery worker call it as Celery
// would.
import { defined } from '#core/base/defined.ts';
import { stringifyJson, type JsonText } from '#core/base/json-text.ts';
import { sentMessageOf, type Plan, type TaskStep } from '#core/runs/canvas/plan.ts';
import { carrierTask, encodeCarrier, errbackHeader, type FailureHint } from '#core/celery/carrier.ts';
import { signature } from '#core/celery/signature.ts';
import type { TaskMessageDraft } from '#core/celery/task-message.ts';
import type { Call, FailedCall } from './call.ts';
import { clientIdOf } from './client-id.ts';
import { clientHeadersOf } from './headers.ts';

/** A due errback, and the failure that it is called for. */
export interface Errback {
  readonly plan: Plan;
  readonly step: TaskStep;
  readonly member: number;
  /** The call with the errback's own arguments alone. */
  readonly own: Call;
  readonly failed: FailedCall;
  /** The client id of the failed task, or else the encoded id of the attempt that failed. */
  readonly failedId: string;
  readonly rootId: string;
}

/** A call, and the headers that its message needs besides those of every step. */
export interface ErrbackCall extends Call {
  readonly headers?: ReadonlyMap<string, JsonText>;
}

/**
 * Builds the errback as a task that gets `(request, exc, traceback)` as JSON. For Celery's workers a header marks it,
 * and the launcher converts these to Celery's objects (`python/arpeggio_launcher/errbacks.py`).
 */
export function plainErrback(errback: Errback, { isForCelery }: { readonly isForCelery: boolean }): ErrbackCall {
  const { step, own, failed } = errback;
  if (step.immutable) return own;
  const args = [requestText(errback), failed.failure.exc, failed.failure.traceback, ...own.args];
  if (!isForCelery) return { ...own, args };
  return { ...own, args, headers: new Map([[errbackHeader, stringifyJson(hintOf(errback))]]) };
}

type CarrierCall = Pick<TaskMessageDraft, 'task' | 'argsText' | 'kwargsText'>;

interface CarrierTarget {
  /** The task id under which the result store has the failure. */
  readonly storedId: string;
  readonly handlerId: string;
  readonly queue: string;
}

/** Builds the call of the built-in Celery task that calls the errback (`core/celery/carrier.ts`). */
export function carriedErrback(errback: Errback, { storedId, handlerId, queue }: CarrierTarget): CarrierCall {
  const { plan, step, own, rootId } = errback;
  const { id, call } = reportedCallOf(errback);
  const texts = encodeCarrier({
    groupId: rootId,
    failed: { id: storedId, task: call.task, argsText: listText(call.args), kwargsText: call.kwargs },
    handlerId,
    errbacks: [
      signature(step.task, {
        argsText: listText(own.args),
        kwargsText: own.kwargs,
        immutable: step.immutable,
        options: new Map([['queue', stringifyJson(queue)], ...sentOptions(errback)]),
      }),
    ],
    ...(plan.sent === undefined && plan.passesOriginalException !== true
      ? {}
      : {
          sent: {
            // Without a client id, `AsyncResult(request.id)` finds the failure only under the stored id.
            id: plan.sent === undefined ? storedId : id,
            request: new Map([['root_id', stringifyJson(rootId)], ...sentRequest(errback)]),
            hint: hintOf(errback),
          },
        }),
  });
  return { task: carrierTask, ...texts };
}

/** Returns the call that is reported to the errback as the one that failed. */
function reportedCallOf({ plan, step, member, failed, failedId: id }: Errback): {
  readonly id: string;
  readonly call: Call;
} {
  const body = sentMessageOf(plan, { step: step.index, member })?.inPlaceOf;
  return body === undefined ? { id, call: failed.call } : { id: body.id ?? id, call: body };
}

function hintOf({ plan, step, member, failedId }: Errback): FailureHint {
  const body = sentMessageOf(plan, { step: step.index, member })?.inPlaceOf;
  return { dependency: body?.asChordError === true ? failedId : null };
}

/** The `request` as JSON: the fields of Celery's `Context` that errbacks usually read. */
function requestText(errback: Errback): JsonText {
  const { id, call } = reportedCallOf(errback);
  const fixed = { id, task: call.task, retries: 0, root_id: errback.rootId, parent_id: null };
  return objectText(
    new Map([
      ...Object.entries(fixed).map(([name, value]) => [name, stringifyJson(value)] as const),
      ['args', listText(call.args)],
      ['kwargs', call.kwargs],
      ...sentRequest(errback),
    ]),
  );
}

/** Headers that Celery itself knows. It leaves them out of `request.headers`. */
const celeryHeaders: ReadonlySet<string> = new Set(
  'stamps stamped_headers group group_index shadow argsrepr kwargsrepr'.split(' '),
);

/** Fields of the request that a client's header of the same name must not override. */
const reservedFields: ReadonlySet<string> = new Set(
  'id task task_id task_name args kwargs options subtask_type immutable errbacks delivery_info retries root_id'.split(
    ' ',
  ),
);

/**
 * Returns the request fields that come from the client's headers of the failed task. As in Celery, custom headers are
 * fields too: `request.tenant`.
 */
function sentRequest({ plan, failed }: Errback): ReadonlyMap<string, JsonText> {
  const all = [...clientHeadersOf(plan, failed)];
  const custom = all.filter(([name]) => !celeryHeaders.has(name));
  const fields = new Map(all.filter(([name]) => !reservedFields.has(name)));
  return custom.length === 0 ? fields : fields.set('headers', objectText(new Map(custom)));
}

/** Celery sends an errback with one argument as a message of its own, with the options of its signature. */
function sentOptions({ plan, step, member }: Errback): ReadonlyMap<string, JsonText> {
  if ((plan.sent ?? plan.caller) === undefined) return new Map();
  const headers = clientHeadersOf(plan, { step: step.index, member });
  const seconds = (ms: number | undefined): number | undefined => (ms === undefined ? undefined : ms / 1_000);
  const options = defined({
    task_id: clientIdOf(plan, { step: step.index, member }),
    time_limit: seconds(step.timeLimitMs),
    soft_time_limit: seconds(step.softTimeLimitMs),
  });
  const texts = new Map(Object.entries(options).map(([name, value]) => [name, stringifyJson(value)]));
  return headers.size === 0 ? texts : texts.set('headers', objectText(headers));
}

function objectText(fields: ReadonlyMap<string, JsonText>): JsonText {
  return `{${[...fields].map(([name, text]) => `${stringifyJson(name)}:${text}`).join(',')}}` as JsonText;
}

export function listText(items: readonly JsonText[]): JsonText {
  return (items.length === 0 ? '[]' : `[${items.join(', ')}]`) as JsonText;
}
