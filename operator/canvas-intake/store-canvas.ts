// Stores the run of an accepted canvas, as a Workflow object or only in Redis (a CanvasRun), unless its message already
// has a run.
import { decodeSendId, type Delivery } from '#core/runs/from-celery/reused-id.ts';
import { chooseStorage, usesWorkflowQuota } from '#core/runs/from-celery/choose-storage.ts';
import { canvasAnnotations } from '#core/resources/sent-canvases/canvas-annotations.ts';
import type { TaskQueue } from '#core/resources/task-queue/task-queue.ts';
import { resolveSpec, type TemplateCall } from '#core/runs/templates/resolve-template.ts';
import { summariseProblems } from '#core/resources/validation/spec-problem.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import { limitOf } from '#core/runs/workflow/admission/limit-queue.ts';
import { isKubeError, type KubeError } from '#io/kube/kube-error.ts';
import { keyOf, type KubeObject } from '#io/kube/object.ts';
import { resources } from '#io/kube/resource.ts';
import { readObject } from '#io/kube/verbs.ts';
import { SealKeyUnavailable } from '#io/sealing/seal-keys.ts';
import { createSealedWorkflow, recordCanvasWarnings } from '../canvas-runs/promotion-steps.ts';
import type { ControllerDeps } from '../controllers/controller-deps.ts';
import { readTemplates } from '../controllers/workflow-template/read-template.ts';
import type { CanvasPorts } from './canvas-ports.ts';
import { warnOnce } from './canvas-warnings.ts';
import { asChildCanvas, sentCanvasOf, withName } from './canvas-workflow.ts';
import { parentRunsOf } from './parent-runs.ts';
import {
  canvasFailure,
  objectTooLargeFailure,
  revokedOutcome,
  sendIdInMessage,
  type AcceptedCanvas as Accepted,
  type CanvasRejection,
} from './read-canvas.ts';
import { claimRunName, type NamedRun } from './reused-ids.ts';

export interface StoreState {
  readonly deps: ControllerDeps;
  /**
   * Names of Workflows whose create request may have succeeded without a response. Their canvases must not start as
   * CanvasRuns instead.
   */
  readonly createAttempts: Set<string>;
  /** The warnings that have already been recorded as Events of TaskQueues, for canvases without a Workflow. */
  readonly recordedWarnings: Set<string>;
  /**
   * The remaining capacity. `workflows` is the queue's quota of Workflows, and is decremented. At zero, a run that is
   * promised a Workflow starts as a CanvasRun. While the engine is full, only small canvases are taken.
   */
  readonly remaining: { workflows: number; readonly isEngineFull: boolean };
}

export interface StoreContext extends Pick<Delivery, 'mayBeRedelivered'> {
  readonly queue: TaskQueue;
  readonly intake: StoreState & CanvasPorts;
  readonly text: string;
  /** Whether the result store shows that the task id was used before. */
  readonly isIdUsed: boolean;
  /** Called if it is unknown whether the run was stored. */
  readonly onFailure: () => void;
}

/** Undefined if the run is stored. Otherwise the rejection of the canvas, or `EngineFull` if the engine is full. */
type StoreResult = CanvasRejection | 'EngineFull' | undefined;

/** `NameTaken` if an earlier message with the same task id has a run of that name. */
type NamedResult = StoreResult | 'NameTaken';

export async function storeCanvas(reading: Accepted, context: StoreContext): Promise<StoreResult> {
  const { id: taskId, send } = reading;
  const { queue, intake, mayBeRedelivered } = context;
  const { deps, results } = intake;
  const first = context.isIdUsed ? 'NameTaken' : await storeIfNew(reading, context);
  if (first !== 'NameTaken') return first;
  if (send === undefined) return undefined;
  // As in Celery, a revoke also applies to what is sent with the id later.
  if (deps.engines.revokedIn(queue.metadata.namespace).byClient(taskId, () => '', deps.nowMs())) return revokedOutcome;
  const ports = { results, nowMs: deps.nowMs, findRun: (name: string) => findRun(name, queue, deps) };
  const name = await claimRunName({ taskId, send, mayBeRedelivered }, ports);
  if (name === undefined) return undefined;
  const later = await storeIfNew({ ...reading, wanted: withName(reading.wanted, name) }, context);
  if (later === 'NameTaken') throw new Error(`another canvas has just taken the name ${name}; trying again`);
  return later;
}

/** Reads in the order in which a run moves, from its record to a CanvasRun to a Workflow, so that it misses none. */
async function findRun(name: string, queue: TaskQueue, deps: ControllerDeps): Promise<NamedRun | undefined> {
  const store = deps.canvasRuns.storeOf(queue);
  const [record] = await store.records.read([name], 'WithMessage');
  if (record !== undefined) return { send: sendIdInMessage(record.message), sentAtMs: record.sentAtMs };
  const ref = { namespace: queue.metadata.namespace, name };
  const run =
    (await store.read(name)) ??
    deps.canvasRuns.workflowAt(`${ref.namespace}/${name}`) ??
    (await readObject<Workflow>(deps.client, resources.workflows, ref));
  if (run === undefined) return (await store.isRecentName(name)) ? { send: undefined, sentAtMs: 0 } : undefined;
  const { annotations, creationTimestamp } = run.metadata;
  return { send: decodeSendId(annotations?.[canvasAnnotations.sendId]), sentAtMs: Date.parse(creationTimestamp) };
}

async function storeIfNew(reading: Accepted, context: StoreContext): Promise<NamedResult> {
  const { wanted, call } = reading;
  const { deps, createAttempts } = context.intake;
  try {
    const store = () => (call === undefined ? storeRun(reading, context) : storeFromTemplate(reading, call, context));
    const result = deps.canvasRuns.has(keyOf(wanted)) ? 'NameTaken' : await store();
    if (result !== 'EngineFull') createAttempts.delete(keyOf(wanted));
    return result;
  } catch (error) {
    context.onFailure();
    throw error;
  }
}

/** Stores the run where `chooseStorage` says. */
async function storeRun(parsed: Accepted, context: StoreContext): Promise<NamedResult> {
  const { queue, text } = context;
  const { deps, remaining, createAttempts, recordedWarnings } = context.intake;
  const storage = chooseStorage({
    // A full engine then leaves the canvas in its queue, like any other that is not small.
    hasLimit: limitOf(parsed.wanted as Workflow) !== undefined && !remaining.isEngineFull,
    workflowAfter: queue.spec.canvases?.workflowAfter,
    isTooLarge: parsed.isTooLarge === true,
    isOffloaded: parsed.offloadedCanvas !== undefined,
    usesTemplate: parsed.call !== undefined,
    hasWorkflowQuota: remaining.workflows > 0 || createAttempts.has(keyOf(parsed.wanted)),
    hasSealKey: deps.sealKeys.whyMissing === undefined,
  });
  const hasWorkflowAtStart = usesWorkflowQuota(storage);
  if (hasWorkflowAtStart) remaining.workflows -= 1;
  const reading = markIfChildCanvas(parsed, hasWorkflowAtStart, context);
  const { wanted, warnings, offloadedCanvas, small } = reading;
  // A message may be read again after its run has already started and ended as a CanvasRun.
  if (storage === 'Workflow')
    return (await deps.canvasRuns.hasRunNamed(queue, wanted.metadata.name))
      ? 'NameTaken'
      : createWorkflow(reading, context);
  if (hasWorkflow(keyOf(wanted), deps)) return checkExistingWorkflow(reading, context);
  const outcome = await deps.canvasRuns.add(queue, {
    wanted,
    warnings,
    offloadedCanvas,
    bytes: text.length,
    small,
    isWanted: storage === 'PromotedAtStart',
    isOwed: storage === 'AwaitingQuota',
    isEngineFull: remaining.isEngineFull,
  });
  if (outcome !== 'Added') return outcome;
  if (!hasWorkflowAtStart) warnOnce(warnings, { queue, deps, recordedWarnings });
  return undefined;
}

function hasWorkflow(key: string, { reflectors: { workflows } }: ControllerDeps): boolean {
  return workflows.get(key) !== undefined || workflows.expected.list().some((each) => keyOf(each) === key);
}

/**
 * Marks a canvas that a task of a live run has sent. Small canvases never wait in their queue, so their parents are not
 * looked up.
 */
function markIfChildCanvas(
  reading: Accepted,
  hasWorkflowAtStart: boolean,
  { queue, text, intake: { deps } }: StoreContext,
): Accepted {
  const isPlain = reading.small !== undefined && !hasWorkflowAtStart;
  if (isPlain || parentRunsOf(text, queue.metadata.namespace, deps).length === 0) return reading;
  return { ...reading, wanted: asChildCanvas(reading.wanted) };
}

/** If the template fails, an earlier pass may still have created the Workflow, before the template changed. */
async function storeFromTemplate(reading: Accepted, call: TemplateCall, context: StoreContext): Promise<NamedResult> {
  const { queue } = context;
  const { deps } = context.intake;
  const workflow = await withTemplate(reading.wanted, call, deps);
  if ('metadata' in workflow) return storeRun({ ...reading, wanted: workflow }, context);
  const name = { namespace: queue.metadata.namespace, name: reading.wanted.metadata.name };
  const earlier = await readObject<Workflow>(deps.client, resources.workflows, name);
  return earlier === undefined ? workflow : checkExistingWorkflow(reading, context);
}

/** Creates the Workflow unless an earlier pass has done so. Resolves to the rejection if it cannot be created. */
async function createWorkflow(reading: Accepted, context: StoreContext): Promise<NamedResult> {
  const { wanted, warnings } = reading;
  const { deps, createAttempts } = context.intake;
  const { reflectors } = deps;
  createAttempts.add(keyOf(wanted));
  try {
    const created = await createSealedWorkflow(wanted, deps);
    reflectors.workflows.expected.add(created);
    recordCanvasWarnings({ resource: resources.workflows, regarding: created }, warnings, deps);
    return undefined;
  } catch (error) {
    if (error instanceof SealKeyUnavailable) createAttempts.delete(keyOf(wanted));
    if (isKubeError(error, 'AlreadyExists')) return checkExistingWorkflow(reading, context);
    if (isKubeError(error) && isPermanentRejection(error)) return rejectionOf(error);
    throw error;
  }
}

/** Accepts an existing Workflow of this name only if it was created for this task id. */
async function checkExistingWorkflow(
  { id, wanted }: Accepted,
  { queue, intake: { deps } }: StoreContext,
): Promise<NamedResult> {
  const name = { namespace: queue.metadata.namespace, name: wanted.metadata.name };
  const found = await readObject<Workflow>(deps.client, resources.workflows, name);
  if (found === undefined)
    throw new Error(`Workflow ${name.name} already existed but has since been deleted; trying again`);
  if (sentCanvasOf(found)?.taskId !== id)
    return canvasFailure(
      `a Workflow named ${name.name} already exists and was not created for this canvas; delete it and send the ` +
        'canvas again',
    );
  deps.reflectors.workflows.expected.add(found);
  return 'NameTaken';
}

/**
 * Whether the API server would reject this object again. A missing permission or an exhausted quota is not the canvas's
 * fault, so the canvas then waits.
 */
function isPermanentRejection({ code, message, isNamespaceGoing }: KubeError): boolean {
  if (code === 'Invalid') return true;
  return code === 'Forbidden' && !isNamespaceGoing && !/cannot create resource|exceeded quota/.test(message);
}

function rejectionOf({ message }: KubeError): CanvasRejection {
  if (/too large|larger than max/.test(message)) return objectTooLargeFailure;
  return canvasFailure(`the API server rejected the Workflow: ${message}`);
}

/**
 * Copies the WorkflowTemplate that a Celery client called by name into the spec of the new Workflow. A missing or
 * invalid template fails the call immediately, because the client is waiting.
 */
async function withTemplate(
  workflow: KubeObject,
  call: TemplateCall,
  deps: ControllerDeps,
): Promise<KubeObject | CanvasRejection> {
  const templates = await readTemplates(workflow.metadata.namespace ?? '', call, deps);
  if (!templates.ok) return canvasFailure(templates.error.message);
  const resolved = resolveSpec(call, templates.value);
  if (!resolved.ok) return canvasFailure(summariseProblems(resolved.error));
  return { ...workflow, spec: { ...((workflow as Workflow).spec as object), ...resolved.value } } as KubeObject;
}
