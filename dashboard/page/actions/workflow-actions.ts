// Decides which actions a Workflow or CanvasRun (a run without a Workflow object) offers in its current state: suspend,
// resume, cancel, retry, resubmit and promote (give it a Workflow). Resubmit creates a copy, and the others patch the
// spec.
import { apiVersion } from '#core/resources/api-group.ts';
import { copyOfRun } from '#core/resources/workflow/copy-of-run.ts';
import { patchCommand, pluginCommand, pluralOfRun } from '#core/reports/why/suggested-commands.ts';
import { retryableStates, retryPatchOf } from '#core/reports/why/runs/next-round.ts';
import { isCanvasRun } from '#core/resources/queue-contents/is-canvas-run.ts';
import type { Workflow, WorkflowSpec } from '#core/resources/workflow/workflow.ts';
import { isConfidential } from '#core/resources/sealing/sealed-run.ts';
import type { WorkflowRow } from '../../messages.ts';
import { pageHref } from '../address/routes.ts';
import { Problem } from '../connection/problem.ts';
import { arpeggioPath, createWorkflow, dataPath, patch } from '../connection/request.ts';
import { hasEnded } from '../text/state-styles.ts';
import { readRun } from '../workflow/canvas-runs.ts';
import { sealManifest, unsealRun } from '../workflow/sealed-runs.ts';
import type { Action } from './action.ts';

interface ControlFields {
  readonly suspend?: boolean;
  readonly cancel?: boolean;
  readonly cancelHandlers?: boolean;
  readonly retryFailed?: number;
  readonly retryItems?: boolean;
  readonly retrySetup?: boolean;
  readonly deadline?: null;
  /** Only for a CanvasRun: creates its Workflow. */
  readonly promote?: boolean;
}

/** The states in which cancelling or suspending has no effect. */
const uncancellableStates: ReadonlySet<string> = new Set([
  'Succeeded',
  'Invalid',
  'SpecChanged',
  'DataLost',
  'Restored',
  'Skipped',
  'Cancelling',
  'Finalizing',
]);

/** The actions on a run, by the subcommand of `kubectl arpeggio`: the label of the button, and the outcome. */
const verbs = {
  suspend: ['Suspend', 'Suspended'],
  resume: ['Resume', 'Resumed'],
  cancel: ['Cancel', 'Requested the cancellation of'],
  'cancel --handlers': ['Cancel its handlers', 'Requested the cancellation of the handlers of'],
  retry: ['Retry what failed', 'Requested a retry of'],
  'retry --items': ['Retry its failed items', 'Requested a retry of the failed items of'],
  resubmit: ['Start again', 'Started'],
  promote: ['Create its Workflow', 'Requested a Workflow for'],
} as const;

type Verb = keyof typeof verbs;
type RunAction = Action & { readonly verb: Verb };

const canvasRunVerbs: ReadonlySet<Verb> = new Set(['cancel', 'retry', 'resubmit']);

/** The actions on a run's page. Each fails without a change if it no longer applies when the user confirms it. */
export function workflowActions(workflow: Workflow): readonly Action[] {
  return applicableActions(workflow).map((action) => ({
    ...action,
    run: async () => {
      // A run that was deleted meanwhile can still be started again.
      if (action.verb !== 'resubmit') await readIfApplicable(workflow.metadata, action.verb);
      return action.run();
    },
  }));
}

/** Reads the run again. Throws unless the action still applies to it. */
async function readIfApplicable({ uid, namespace, name }: Pick<WorkflowRow, 'uid' | 'namespace' | 'name'>, verb: Verb) {
  const run = await readRun(namespace, name, name.startsWith('canvas-'));
  const action = applicableActions(run).find((each) => each.verb === verb);
  if (action !== undefined && (run.metadata.uid === uid || name.startsWith('canvas-'))) return { run, action };
  throw new Problem(
    'Refused',
    `Nothing was done, because the run has changed and is ${run.status?.state ?? 'Pending'} now.`,
  );
}

function applicableActions(workflow: Workflow): readonly RunAction[] {
  const actions = [
    ...controlActionsOf(workflow),
    ...(hasToleratedItems(workflow) ? [retryAction(workflow, 'retry --items')] : []),
    ...(hasEnded(workflow.status?.state ?? '') ? [resubmitAction(workflow)] : []),
  ];
  if (!isCanvasRun(workflow)) return actions;
  return [
    patchAction(workflow, 'promote', { promote: true }),
    ...actions.filter(({ verb }) => canvasRunVerbs.has(verb)),
  ];
}

/**
 * The actions for a row of a list, which has no spec. Each reads the run just before it acts, and fails without a
 * change if it no longer applies.
 */
export function workflowRowActions({ uid, namespace, name, state }: WorkflowRow): readonly Action[] {
  return verbsIn(state).map((verb) => ({
    label: verbs[verb][0],
    isDangerous: verb.startsWith('cancel'),
    command: pluginCommand(verb, { namespace, name }),
    run: async () => {
      const { run, action } = await readIfApplicable({ uid, namespace, name }, verb);
      return verb === 'resubmit' ? createCopy(run) : action.run();
    },
  }));
}

function verbsIn(state: string): readonly Verb[] {
  if (hasEnded(state)) return retryableStates.has(state) ? ['retry', 'resubmit'] : ['resubmit'];
  if (state === 'Finalizing') return ['cancel --handlers'];
  return uncancellableStates.has(state) ? [] : [state === 'Suspended' ? 'resume' : 'suspend', 'cancel'];
}

/** Navigates to a run that was just created, and returns the sentence that says so. */
export function showNewRun(namespace: string, name: string): string {
  location.hash = pageHref('workflow', { namespace, name });
  return `Started ${namespace}/${name}.`;
}

function resubmitAction(workflow: Workflow): RunAction {
  const { template } = workflow.spec as WorkflowSpec;
  const { name, namespace } = workflow.metadata;
  return {
    verb: 'resubmit',
    label: verbs.resubmit[0],
    question: `Start ${name} again?`,
    note:
      'A new Workflow runs all tasks from the beginning, with the same ' +
      `arguments.${template === undefined ? '' : ' It uses the current version of the template.'}`,
    command: pluginCommand('resubmit', workflow.metadata),
    run: async () => showNewRun(namespace, await createCopy(workflow)),
  };
}

/** Resolves to the name of the new Workflow. */
async function createCopy(workflow: Workflow): Promise<string> {
  const copy = copyOfRun(await unsealRun(workflow));
  const manifest = isConfidential(workflow) ? await sealManifest(copy) : copy;
  return createWorkflow(workflow.metadata.namespace, { apiVersion, kind: 'Workflow', ...manifest });
}

function controlActionsOf(workflow: Workflow): readonly RunAction[] {
  const { suspend, cancel, cancelHandlers }: ControlFields = workflow.spec ?? {};
  const state = workflow.status?.state ?? 'Pending';
  if (retryableStates.has(state)) return [retryAction(workflow)];
  if (state === 'Finalizing' && cancelHandlers !== true) return [cancelHandlersAction(workflow)];
  if (uncancellableStates.has(state) || cancel === true) return [];
  return [
    patchAction(workflow, suspend === true ? 'resume' : 'suspend', { suspend: suspend !== true }),
    cancelAction(workflow),
  ];
}

function hasToleratedItems({ status: { state, failures = [] } = {} }: Workflow): boolean {
  return state === 'Succeeded' && failures.some(({ member }) => member !== undefined);
}

function retryAction(workflow: Workflow, verb: Verb = 'retry'): RunAction {
  const next = retryPatchOf(workflow, Date.now(), verb === 'retry --items');
  const retry = patchAction(workflow, verb, next);
  return next.deadline === null ? { ...retry, label: 'Retry without the deadline' } : retry;
}

function cancelAction(workflow: Workflow): RunAction {
  return {
    ...patchAction(workflow, 'cancel', { cancel: true }),
    isDangerous: true,
    question: `Cancel ${workflow.metadata.name}? Running tasks are asked to stop.`,
  };
}

function cancelHandlersAction(workflow: Workflow): RunAction {
  return {
    ...patchAction(workflow, 'cancel --handlers', { cancel: true, cancelHandlers: true }),
    isDangerous: true,
    question: `Cancel the handlers of ${workflow.metadata.name}?`,
    note: 'Its link, linkError and finally tasks are asked to stop, and no more of them start, so a clean-up may not happen.',
  };
}

function patchAction(workflow: Workflow, verb: Verb, spec: ControlFields): RunAction {
  const { uid, name, namespace } = workflow.metadata;
  const [label, outcome] = verbs[verb];
  return {
    verb,
    label,
    command: patchCommand(pluralOfRun(workflow), workflow.metadata, spec),
    run: async () => {
      if (isCanvasRun(workflow)) await patch(dataPath('canvasruns', namespace, name), { spec });
      else await patch(arpeggioPath('workflows', namespace, name), { metadata: { uid }, spec });
      return `${outcome} ${namespace}/${name}.`;
    },
  };
}
