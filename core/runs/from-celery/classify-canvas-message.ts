// Decides what the operator does with a message from a canvas queue (a TaskQueue to which Celery clients send whole
// canvases): run the canvas that it carries, start a WorkflowTemplate, signal a run, or reject it with a result that the Celery
// client sees.
import { defined } from '#core/base/defined.ts';
import { JsonPart, parseLosslessJson } from '#core/base/json-part.ts';
import { arrayOf, objectOf } from '#core/base/json-span.ts';
import { parseJson, stringifyJson } from '#core/base/json-text.ts';
import { msOf } from '#core/base/iso-date.ts';
import { parseKeepingNumbers } from '#core/base/python-json.ts';
import { fail, ok, type Result } from '#core/base/result.ts';
import { utf8Length } from '#core/base/utf8-length.ts';
import type { Canvas } from '#core/runs/canvas/element.ts';
import type { SentRun, TemplateCaller } from '#core/runs/canvas/sent-options.ts';
import { isClientHeader } from '#core/celery/headers/client-headers.ts';
import { celeryException, type CeleryException } from '#core/celery/results/exception.ts';
import type { TaskMessage } from '#core/celery/task-message.ts';
import { problemsOfCall, type TemplateCall } from '#core/runs/templates/resolve-template.ts';
import { summariseProblems } from '#core/resources/validation/spec-problem.ts';
import { markNumbers } from '#core/resources/workflow/marked-numbers.ts';
import { readRunArguments } from './options/run-arguments.ts';
import { headerSizeCheck } from './options/message-options.ts';
import { signalCallOf, signalRefused, signalTask, type SignalCall } from './signal-call.ts';
import { translateCanvas, type TranslateOptions, type Translation } from './translate-canvas.ts';
import { Untranslatable } from './untranslatable.ts';
import type { Fields } from './wire-signature.ts';

/** The task name under which Celery clients send canvases. No worker implements it. */
export const runTask = 'arpeggio.run';

/** `End` rejects the message: the status and exception are stored under its id. */
export type CanvasVerdict =
  | { readonly verdict: 'Run'; readonly canvas: Canvas; readonly translation: Translation }
  | { readonly verdict: 'Template'; readonly call: TemplateCall; readonly caller: TemplateCaller }
  | { readonly verdict: 'Signal'; readonly call: SignalCall }
  | { readonly verdict: 'End'; readonly status: 'FAILURE' | 'REVOKED'; readonly exception: CeleryException };

export interface CanvasContext extends Pick<TranslateOptions, 'taskQueueOf' | 'declaredOf' | 'servesHighestFirst'> {
  readonly nowMs: number;
  /** See `BrokerTraits`. Default: no limit. */
  readonly maxHeaderBytes?: number;
}

export function classifyCanvasMessage(message: TaskMessage, { nowMs, ...context }: CanvasContext): CanvasVerdict {
  const { task, expires } = message;
  if (task !== runTask && task !== signalTask) return ended('FAILURE', celeryException('NotRegistered', task));
  if (expires !== null && msOf(expires) <= nowMs)
    return ended('REVOKED', celeryException('TaskRevokedError', 'expired'));
  if (task === signalTask) return classifySignal(message, nowMs);
  const args = JsonPart.of(message.argsText).items() ?? [];
  const misuse = misuseOf(message, args);
  if (misuse !== undefined) return refused(`${misuse}; write send_task('${runTask}', [canvas])`);
  const [name] = /^\s*\[\s*"/.test(message.argsText) ? (parseJson(message.argsText) as string[]) : [];
  return name === undefined
    ? classifyCanvas(message, args[0], { nowMs, ...context })
    : classifyTemplateCall(name, message, { nowMs, ...context });
}

function classifySignal(message: TaskMessage, nowMs: number): CanvasVerdict {
  const call = signalCallOf(message, nowMs);
  return call.ok ? { verdict: 'Signal', call: call.value } : ended('FAILURE', signalRefused(call.error));
}

/** The caller's headers are stored in an annotation, and all annotations of an object are limited to 256 KiB. */
const maxCallerHeaderBytes = 64 * 1024;

function classifyTemplateCall(
  name: string,
  message: TaskMessage,
  { nowMs, maxHeaderBytes }: CanvasContext,
): CanvasVerdict {
  const call = templateCallOf(name, message, nowMs);
  if (!call.ok) return refused(call.error);
  const { headers } = sentRunOf(message, false);
  const maxBytes = Math.min(maxHeaderBytes ?? Infinity, maxCallerHeaderBytes);
  if (utf8Length(JSON.stringify(headers ?? {})) > maxBytes)
    return refused(`the call has more than ${maxBytes} bytes of headers and stamps; pass them as parameters`);
  return { verdict: 'Template', call: call.value, caller: defined({ headers }) };
}

function classifyCanvas(
  message: TaskMessage,
  canvas: JsonPart | string | undefined,
  { nowMs, ...context }: CanvasContext,
): CanvasVerdict {
  const { eta, embed } = message;
  const { as_celery: asCelery, finally: last, ...run } = parseLosslessJson(message.kwargsText) as Fields;
  const options = new Map([
    ['link', arrayOf(embed.callbacks)],
    ['link_error', arrayOf(embed.errbacks)],
  ]);
  if (eta !== null && msOf(eta) > nowMs) options.set('eta', stringifyJson(eta));
  return translated(canvas ?? '', sentRunOf(message, asCelery === true), {
    ...context,
    run,
    options: objectOf(options),
    finally: last === undefined ? undefined : JsonPart.of(message.kwargsText).fields()?.get('finally'),
    // `arpeggio_celery` has already applied the app's router.
    ...(asCelery === true ? { asCelery, declaredOf: () => ({}) } : {}),
  });
}

function sentRunOf({ id, rootId, parentId, headers, stamps, stampedHeaders }: TaskMessage, asCelery: boolean): SentRun {
  const clientHeaders = [...headers].filter(([name]) => isClientHeader(name));
  if (stamps !== '{}') clientHeaders.push(['stamped_headers', stampedHeaders], ['stamps', stamps]);
  return {
    id,
    ...defined({ rootId: rootId === id ? undefined : rootId || undefined, parentId: parentId || undefined }),
    ...(clientHeaders.length === 0 ? {} : { headers: Object.fromEntries(clientHeaders) }),
    ...(asCelery ? { asCelery } : {}),
  };
}

function misuseOf({ embed, group }: TaskMessage, args: readonly unknown[]): string | undefined {
  if (embed.chain.length > 0 || embed.chord !== undefined || group !== null)
    return `${runTask} cannot be a step of a Celery chain, group or chord; send the whole canvas to it instead`;
  return args.length === 1 ? undefined : `${runTask} takes one canvas and was given ${args.length} arguments`;
}

function ended(status: 'FAILURE' | 'REVOKED', exception: CeleryException): CanvasVerdict {
  return { verdict: 'End', status, exception };
}

function translated(
  canvas: JsonPart | string,
  sent: SentRun,
  options: TranslateOptions & Pick<CanvasContext, 'maxHeaderBytes'>,
): CanvasVerdict {
  try {
    const checkHeaders = headerSizeCheck(options.maxHeaderBytes ?? Infinity, sent.headers);
    const result = translateCanvas(canvas, {
      ...options,
      checkHeaders,
      run: readRunArguments(options.run ?? {}),
    });
    if (!result.ok) return refused(result.error);
    const { root, finally: last } = result.value;
    return { verdict: 'Run', canvas: { root, finally: last, sent }, translation: result.value };
  } catch (error) {
    if (error instanceof Untranslatable) return refused(error.message);
    throw error;
  }
}

function refused(reason: string): CanvasVerdict {
  return ended('FAILURE', canvasError(reason));
}

/** The exception for a canvas that cannot be translated. Celery clients create the class dynamically. */
export function canvasError(reason: string): CeleryException {
  return { type: 'CanvasError', module: 'arpeggio', messageText: stringifyJson([reason]) };
}

/**
 * Parses a call that starts a WorkflowTemplate by name, `send_task('arpeggio.run', ['train'], {'parameters': {…}})`,
 * into the spec of a Workflow. The error is a message for the client.
 */
function templateCallOf(name: string, message: TaskMessage, nowMs: number): Result<TemplateCall, string> {
  const { embed, eta, kwargsText } = message;
  if (embed.callbacks.length + embed.errbacks.length > 0)
    return fail(
      'link and link_error cannot be used when starting a WorkflowTemplate; set link and linkError in the template',
    );
  if (eta !== null && msOf(eta) > nowMs)
    return fail(
      'eta and countdown cannot be used when starting a WorkflowTemplate; make them a parameter of its first task',
    );
  try {
    const { parameters, ...run } = parseKeepingNumbers(kwargsText) as Fields;
    const call = {
      ...readRunArguments(run, 'parameters'),
      template: { name, parameters: markNumbers(parameters ?? {}) },
    } as TemplateCall;
    const problems = problemsOfCall(call);
    return problems.length === 0 ? ok(call) : fail(summariseProblems(problems));
  } catch (error) {
    if (error instanceof Untranslatable) return fail(error.message);
    throw error;
  }
}
