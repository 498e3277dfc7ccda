// The `retry`, `cancel`, `suspend`, `resume` and `promote` commands of `kubectl arpeggio`. Each looks up and validates
// all named objects first, and then patches their specs.
import { isCanvasRun } from '#core/resources/queue-contents/is-canvas-run.ts';
import type { Workflow } from '#core/resources/workflow.ts';
import { nextRound } from '#core/why/next-round.ts';
import type { KubeObject } from '#io/kube/object.ts';
import { resources } from '#io/kube/resource.ts';
import { patchSpec } from '#io/kube/verbs.ts';
import { Unusable } from '../../exit-code.ts';
import { fieldsOf } from '../../manifest/manifest.ts';
import { isSet, textOption, type Call } from '../call.ts';
import { findObject, findWorkflow, kinds, type Kind } from '../objects.ts';
import { outcomes } from '../outcome.ts';
import { formatOf, printObjects } from '../print-objects.ts';
import { changeRun, promoted } from './change-run.ts';
import { hasEnded } from './follow-run.ts';
import { isStaying, stayWithRun } from './stay-with-run.ts';

const nothingToRetry: ReadonlySet<string | undefined> = new Set(['Succeeded', 'Invalid', 'SpecChanged', 'DataLost']);

/** `retry`: reruns the tasks that failed, were lost or were cancelled. */
export async function retryRuns(call: Call): Promise<number> {
  const given = textOption(call, 'deadline');
  const asked = given === undefined ? {} : { deadline: given === 'none' ? null : given };
  const withItems = isSet(call, 'items');
  return steerRuns(call, (workflow) => {
    const { name } = workflow.metadata;
    refuseRetry(workflow, withItems);
    const next = nextRound({ ...workflow, spec: { ...fieldsOf(workflow.spec), ...asked } }, Date.now(), withItems);
    if (next.deadline === null)
      throw new Unusable(
        `the deadline of ${name} counts from its beginning and has passed, so it would end at once; --deadline none removes it, and a longer one replaces it`,
      );
    const said = withItems ? 'runs its failed items again, and the steps after them' : 'runs again what failed';
    return { said, spec: { ...next, ...asked } };
  });
}

function refuseRetry(workflow: Workflow, withItems: boolean): void {
  const { name, namespace } = workflow.metadata;
  const { state = '', failed = 0 } = workflow.status ?? {};
  const hasAllowedFailures = state === 'Succeeded' && failed > 0;
  if (hasAllowedFailures && !withItems)
    throw new Unusable(`${name} is Succeeded, with failures that were allowed; --items runs those within maps again`);
  const again = `kubectl arpeggio resubmit ${name} -n ${namespace} runs all of it again`;
  if (nothingToRetry.has(state) && !hasAllowedFailures)
    throw new Unusable(`${name} is ${state}: nothing of it can run again; ${again}`);
  if (!hasEnded(workflow)) throw new Unusable(`${name} has not ended; retry it when it has, or cancel it first`);
}

export async function cancelRuns(call: Call): Promise<number> {
  return steerRuns(call, (workflow) => {
    refuseEnded(workflow);
    return { said: 'is cancelled: what runs is asked to stop, and finally still runs', spec: { cancel: true } };
  });
}

interface Change {
  readonly said: string;
  readonly spec: object;
}

/** Applies a change to each named run. Changes nothing if any of them fails validation. */
async function steerRuns(call: Call, changeOf: (workflow: Workflow) => Change): Promise<number> {
  const changes: (Change & { readonly workflow: Workflow })[] = [];
  for (const name of requireNames(call)) {
    const workflow = await findWorkflow(call, name);
    changes.push({ workflow, ...changeOf(workflow) });
  }
  const isPrinted = ['json', 'yaml', 'name'].includes(formatOf(call) ?? '');
  for (const { workflow, said, spec } of changes) {
    await changeRun(call, workflow, spec);
    if (!isPrinted) call.terminal.out(`${workflow.metadata.name} ${said}\n`);
  }
  const names = changes.map(({ workflow }) => workflow.metadata.name);
  if (isPrinted) {
    const objects = await Promise.all(names.map((name) => findWorkflow(call, name)));
    printObjects(call, resources.workflows, { objects, isOne: objects.length === 1 });
  }
  return stayWithEach(call, names);
}

/**
 * Waits for the runs one after another, if a flag asks for it. The exit code is that of the first run that did not
 * succeed.
 */
async function stayWithEach(call: Call, names: readonly string[]): Promise<number> {
  const codes: number[] = [];
  for (const name of isStaying(call) ? names : []) {
    const code = await stayWithRun(call, await findWorkflow(call, name));
    if (code === outcomes.Cancelled) return code;
    codes.push(code);
  }
  return codes.find((code) => code !== outcomes.Succeeded) ?? outcomes.Succeeded;
}

/** `suspend`: stops sending the tasks of a run. `queue/NAME` and `pool/NAME` are paused. */
export async function suspendObjects(call: Call): Promise<number> {
  return hold(call, true);
}

export async function resumeObjects(call: Call): Promise<number> {
  const other = call.words.find((word) => namedObject(word).kind !== 'workflow');
  if (other !== undefined && isStaying(call))
    throw new Unusable(`${other} has no end to wait for; --watch, --wait and --logs go only with runs`);
  await hold(call, false);
  return stayWithEach(
    call,
    call.words.map((word) => namedObject(word).name),
  );
}

async function hold(call: Call, isHeld: boolean): Promise<number> {
  const found: { readonly kind: Kind; readonly object: KubeObject }[] = [];
  for (const word of requireNames(call)) {
    const { kind, name } = namedObject(word);
    if (kind === 'template') throw new Unusable(`${word}: a template does not run; name a run or a schedule of it`);
    const object = await findObject<KubeObject>(call, kind, name);
    if (kind === 'workflow') refuseEnded(object as Workflow & KubeObject);
    found.push({ kind, object });
  }
  for (const { kind, object } of found) {
    const [field, done] = ['queue', 'pool'].includes(kind) ? ['paused', 'paused'] : ['suspend', 'suspended'];
    if (kind === 'workflow') await holdRun(call, object as Workflow & KubeObject, isHeld);
    else await patchSpec(call.cluster.client, kinds[kind], object, { [field]: isHeld ? true : null });
    const said = isHeld ? `is ${done}: what runs already goes on` : 'goes on';
    call.terminal.out(`${kind === 'workflow' ? '' : `${kind} `}${object.metadata.name} ${said}\n`);
  }
  return outcomes.Succeeded;
}

/** A CanvasRun is never suspended, so resuming one does nothing. */
async function holdRun(call: Call, run: Workflow, isHeld: boolean): Promise<void> {
  if (isHeld || !isCanvasRun(run)) await changeRun(call, run, { suspend: isHeld });
}

/** `promote`: asks the operator to create the Workflows of CanvasRuns, and waits until they exist. */
export async function promoteRuns(call: Call): Promise<number> {
  const runs: Workflow[] = [];
  for (const name of requireNames(call)) runs.push(await findWorkflow(call, name));
  for (const run of runs) call.terminal.out(`${(await promoted(call, run)).metadata.name} has a Workflow\n`);
  return outcomes.Succeeded;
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
export function namedObject(word: string): { readonly kind: Kind; readonly name: string } {
  const slash = word.indexOf('/');
  if (slash === -1) return { kind: 'workflow', name: word };
  const kind = prefixes.get(word.slice(0, slash).split('.')[0]?.replace(/s$/, '').toLowerCase() ?? '');
  if (kind === undefined)
    throw new Unusable(
      `${word}: give a Workflow by its name, or queue/NAME, pool/NAME, schedule/NAME or template/NAME`,
    );
  return { kind, name: word.slice(slash + 1) };
}

function requireNames({ words }: Call): readonly string[] {
  if (words.length === 0) throw new Unusable('give at least one name; kubectl arpeggio get lists them');
  return words;
}

function refuseEnded(workflow: Workflow): void {
  const { name } = workflow.metadata;
  if (hasEnded(workflow)) throw new Unusable(`${name} has ended already: ${workflow.status?.state ?? ''}`);
}
