// The `retry`, `cancel`, `suspend`, `resume` and `promote` commands of `kubectl arpeggio`. Each looks up and validates
// all named objects first, and then patches their specs. `promote` creates the Workflow object of a run that has none.
import { isCanvasRun } from '#core/resources/queue-contents/is-canvas-run.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import { cleanedUpElementsOf } from '#core/reports/why/runs/cleaned-up-elements.ts';
import { retryPatchOf } from '#core/reports/why/runs/next-round.ts';
import type { KubeObject } from '#io/kube/object.ts';
import { resources } from '#io/kube/resource.ts';
import { patchSpec } from '#io/kube/verbs.ts';
import { Unusable } from '../../exit-code.ts';
import { fieldsOf } from '../../manifest/manifest.ts';
import { isSet, textOption, type Invocation } from '../invocation.ts';
import { findObject, findWorkflow, kinds, type Kind } from '../find-objects.ts';
import { pluginExitCodes } from '../plugin-exit-codes.ts';
import { outputFormatOf, printObjects } from '../print-objects.ts';
import { changeRun, ensurePromoted } from './change-run.ts';
import { hasEnded } from './follow-run.ts';
import { hasWaitFlag, waitAsRequested } from './wait-flags.ts';

const nonRetryableStates: ReadonlySet<string | undefined> = new Set([
  'Succeeded',
  'Invalid',
  'SpecChanged',
  'DataLost',
  'Skipped',
]);

/** `retry`: reruns the tasks that failed, were lost or were cancelled. */
export async function retryRuns(call: Invocation): Promise<number> {
  const given = textOption(call, 'deadline');
  const deadlinePatch = given === undefined ? {} : { deadline: given === 'none' ? null : given };
  const withItems = isSet(call, 'items');
  const withSetup = isSet(call, 'setup');
  return changeRuns(call, (workflow) => {
    const { name } = workflow.metadata;
    assertRetryable(workflow, withItems);
    const next = retryPatchOf(
      { ...workflow, spec: { ...fieldsOf(workflow.spec), ...deadlinePatch } },
      Date.now(),
      withItems,
      withSetup,
    );
    if (next.deadline === null)
      throw new Unusable(
        `the deadline of ${name} is measured from its first start and has passed, so a retry would end ` +
          'immediately; remove it with --deadline none, or pass a longer --deadline',
      );
    const said = withItems ? 'is retrying its failed items, and the steps after them' : 'is retrying its failed tasks';
    if (!withSetup) warnOfSkippedSetup(call, workflow, withItems);
    return { said, spec: { ...next, ...deadlinePatch } };
  });
}

function warnOfSkippedSetup({ terminal }: Invocation, workflow: Workflow, withItems: boolean): void {
  const paths = cleanedUpElementsOf(workflow, withItems).slice(0, 3);
  if (paths.length === 0) return;
  terminal.err(
    `warning: ${workflow.metadata.name} resumes within ${paths.join(', ')}, whose finally has already run; to ` +
      'restart such an element from its first step, cancel the run and retry it with --setup\n',
  );
}

function assertRetryable(workflow: Workflow, withItems: boolean): void {
  const { name, namespace } = workflow.metadata;
  const { state = '', failed = 0 } = workflow.status ?? {};
  const hasAllowedFailures = state === 'Succeeded' && failed > 0;
  if (hasAllowedFailures && !withItems)
    throw new Unusable(
      `${name} has succeeded, although some tasks failed (their failure was allowed); pass --items to retry the ` +
        'failed items of its maps',
    );
  const again = `kubectl arpeggio resubmit ${name} -n ${namespace} runs all of it again`;
  if (nonRetryableStates.has(state) && !hasAllowedFailures)
    throw new Unusable(`${name} is ${state}, so it has no tasks to retry; ${again}`);
  if (!hasEnded(workflow)) throw new Unusable(`${name} has not ended; retry it when it has, or cancel it first`);
}

export async function cancelRuns(call: Invocation): Promise<number> {
  const withHandlers = isSet(call, 'handlers');
  return changeRuns(call, (workflow) => {
    assertNotEnded(workflow);
    const spec = withHandlers ? { cancel: true, cancelHandlers: true } : { cancel: true };
    return { said: describeCancel(workflow, withHandlers), spec };
  });
}

function describeCancel({ status: { state, home } = {} }: Workflow, withHandlers: boolean): string {
  if (state === 'WaitingForLimit' || (state === 'WaitingForRelease' && home === undefined))
    return 'is being cancelled before its start';
  if (withHandlers) return 'is being cancelled with its handlers: running tasks are asked to stop, and no more start';
  return state === 'Finalizing'
    ? 'already has its outcome, and its handlers still run; pass --handlers to end them now'
    : 'is being cancelled: running tasks are asked to stop, and its finally steps still run';
}

interface Change {
  readonly said: string;
  readonly spec: object;
}

/** Applies a change to each named run. Changes nothing if any of them fails validation. */
async function changeRuns(call: Invocation, changeOf: (workflow: Workflow) => Change): Promise<number> {
  const changes: (Change & { readonly workflow: Workflow })[] = [];
  for (const name of requireNames(call)) {
    const workflow = await findWorkflow(call, name);
    changes.push({ workflow, ...changeOf(workflow) });
  }
  const isPrinted = ['json', 'yaml', 'name'].includes(outputFormatOf(call) ?? '');
  for (const { workflow, said, spec } of changes) {
    await changeRun(call, workflow, spec);
    if (!isPrinted) call.terminal.out(`${workflow.metadata.name} ${said}\n`);
  }
  const names = changes.map(({ workflow }) => workflow.metadata.name);
  if (isPrinted) {
    const objects = await Promise.all(names.map((name) => findWorkflow(call, name)));
    printObjects(call, resources.workflows, { objects, isOne: objects.length === 1 });
  }
  return waitForEach(call, names);
}

/**
 * Waits for the runs one after another, if a flag asks for it. The exit code is that of the first run that did not
 * succeed.
 */
async function waitForEach(call: Invocation, names: readonly string[]): Promise<number> {
  const codes: number[] = [];
  for (const name of hasWaitFlag(call) ? names : []) {
    const code = await waitAsRequested(call, await findWorkflow(call, name));
    if (code === pluginExitCodes.Cancelled) return code;
    codes.push(code);
  }
  return codes.find((code) => code !== pluginExitCodes.Succeeded) ?? pluginExitCodes.Succeeded;
}

/** `suspend`: stops sending the tasks of a run. `queue/NAME` and `pool/NAME` are paused. */
export async function suspendObjects(call: Invocation): Promise<number> {
  return setSuspended(call, true);
}

export async function resumeObjects(call: Invocation): Promise<number> {
  const other = call.words.find((word) => parseObjectReference(word).kind !== 'workflow');
  if (other !== undefined && hasWaitFlag(call))
    throw new Unusable(`${other} is not a run; --watch, --wait and --logs can only be used with runs`);
  await setSuspended(call, false);
  return waitForEach(
    call,
    call.words.map((word) => parseObjectReference(word).name),
  );
}

async function setSuspended(call: Invocation, isSuspended: boolean): Promise<number> {
  const found: { readonly kind: Kind; readonly object: KubeObject }[] = [];
  for (const word of requireNames(call)) {
    const { kind, name } = parseObjectReference(word);
    if (kind === 'template')
      throw new Unusable(
        `${word}: a template cannot be suspended or resumed; specify a run or a schedule that uses it`,
      );
    const object = await findObject<KubeObject>(call, kind, name);
    if (kind === 'workflow') assertNotEnded(object as Workflow & KubeObject);
    found.push({ kind, object });
  }
  for (const { kind, object } of found) {
    const [field, done] = ['queue', 'pool'].includes(kind) ? ['paused', 'paused'] : ['suspend', 'suspended'];
    if (kind === 'workflow') await setRunSuspended(call, object as Workflow & KubeObject, isSuspended);
    else await patchSpec(call.cluster.client, kinds[kind], object, { [field]: isSuspended ? true : null });
    const said = isSuspended ? `is ${done}: tasks that are already running continue` : 'is resumed';
    call.terminal.out(`${kind === 'workflow' ? '' : `${kind} `}${object.metadata.name} ${said}\n`);
  }
  return pluginExitCodes.Succeeded;
}

/** A CanvasRun is never suspended, so resuming one does nothing. */
async function setRunSuspended(call: Invocation, run: Workflow, isSuspended: boolean): Promise<void> {
  if (isSuspended || !isCanvasRun(run)) await changeRun(call, run, { suspend: isSuspended });
}

/** `promote`: asks the operator to create the Workflows of CanvasRuns, and waits until they exist. */
export async function promoteRuns(call: Invocation): Promise<number> {
  const runs: Workflow[] = [];
  for (const name of requireNames(call)) runs.push(await findWorkflow(call, name));
  for (const run of runs)
    call.terminal.out(`${(await ensurePromoted(call, run)).metadata.name} now has a Workflow object\n`);
  return pluginExitCodes.Succeeded;
}

const prefixes: ReadonlyMap<string, Kind> = new Map([
  ['workflow', 'workflow'],
  ['awf', 'workflow'],
  ['canvasrun', 'workflow'],
  ['queue', 'queue'],
  ['taskqueue', 'queue'],
  ['tq', 'queue'],
  ['pool', 'pool'],
  ['workerpool', 'pool'],
  ['wp', 'pool'],
  ['schedule', 'schedule'],
  ['cronworkflow', 'schedule'],
  ['acwf', 'schedule'],
  ['template', 'template'],
  ['workflowtemplate', 'template'],
  ['awft', 'template'],
]);

/** Parses `KIND/NAME`, such as `queue/mail` or `pool/gpu`. A bare name refers to a Workflow. */
export function parseObjectReference(word: string): { readonly kind: Kind; readonly name: string } {
  const slash = word.indexOf('/');
  if (slash === -1) return { kind: 'workflow', name: word };
  const kind = prefixes.get(word.slice(0, slash).split('.')[0]?.replace(/s$/, '').toLowerCase() ?? '');
  if (kind === undefined)
    throw new Unusable(
      `${word}: unknown kind; specify the name of a Workflow, or queue/NAME, pool/NAME, schedule/NAME or ` +
        'template/NAME',
    );
  return { kind, name: word.slice(slash + 1) };
}

function requireNames({ words }: Invocation): readonly string[] {
  if (words.length === 0) throw new Unusable('specify at least one name; kubectl arpeggio get lists the runs');
  return words;
}

function assertNotEnded(workflow: Workflow): void {
  const { name } = workflow.metadata;
  if (hasEnded(workflow)) throw new Unusable(`${name} has ended already: ${workflow.status?.state ?? ''}`);
}
