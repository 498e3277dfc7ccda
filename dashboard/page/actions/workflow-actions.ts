// Decides which actions a Workflow or CanvasRun (a run without a Workflow object) offers in its current state: suspend,
// resume, cancel, retry, resubmit and promote (give it a Workflow). Resubmit creates a copy, and the others patch the
// spec.
import { apiVersion } from '#core/resources/api-group.ts';
import { copyOfRun } from '#core/resources/workflow/copy-of-run.ts';
import { patchCommand, pluginCommand, pluralOfRun } from '#core/why/suggested-commands.ts';
import { retryPatchOf } from '#core/why/runs/next-round.ts';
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
  readonly retryFailed?: number;
  readonly retryItems?: boolean;
  readonly retrySetup?: boolean;
  readonly deadline?: null;
  /** Only for a CanvasRun: creates its Workflow. */
  readonly promote?: boolean;
}

const retryableStates: ReadonlySet<string> = new Set(['Failed', 'Cancelled', 'DeadlineExceeded']);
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

/** The actions that apply to a run in its current state. A CanvasRun cannot be suspended. */
export function workflowActions(workflow: Workflow): readonly Action[] {
  const actions = [
    ...controlActionsOf(workflow),
    ...(hasEnded(workflow.status?.state ?? '') ? [resubmitAction(workflow)] : []),
  ];
  if (!isCanvasRun(workflow)) return actions;
  const supported = actions.filter(
    ({ label }) => label === 'Cancel' || label === 'Retry what failed' || label === 'Start again',
  );
  return [patchAction(workflow, 'Create its Workflow', { promote: true }), ...supported];
}

/**
 * The actions for a row of a list, which has no spec. Each reads the run just before it acts, and fails without a
 * change if it no longer applies.
 */
export function workflowRowActions({ uid, namespace, name, state }: WorkflowRow): readonly Action[] {
  const [live, ended] = [
    state === 'Suspended' ? 'resume' : 'suspend',
    retryableStates.has(state) ? ['retry' as const] : [],
  ] as const;
  const verbs = hasEnded(state)
    ? [...ended, 'resubmit' as const]
    : uncancellableStates.has(state)
      ? []
      : [live, 'cancel' as const];
  return verbs.map((verb) => ({
    label: labels[verb],
    isDangerous: verb === 'cancel',
    command: pluginCommand(verb, { namespace, name }),
    run: async () => {
      const run = await readRun(namespace, name, name.startsWith('canvas-'));
      const action = workflowActions(run).find(({ label }) => label === labels[verb]);
      if (action === undefined || (run.metadata.uid !== uid && !name.startsWith('canvas-')))
        throw new Problem(
          'Refused',
          `the run has changed and is ${run.status?.state ?? 'Pending'} now; open its page to see the ` +
            'available actions',
        );
      await (verb === 'resubmit' ? createCopy(run) : action.run());
    },
  }));
}

/** The button labels, keyed by the subcommand of `kubectl arpeggio`. */
const labels = {
  suspend: 'Suspend',
  resume: 'Resume',
  cancel: 'Cancel',
  retry: 'Retry what failed',
  resubmit: 'Start again',
} as const;

function resubmitAction(workflow: Workflow): Action {
  const { template } = workflow.spec as WorkflowSpec;
  const { name, namespace } = workflow.metadata;
  return {
    label: labels.resubmit,
    question: `Start ${name} again?`,
    note:
      'A new Workflow runs all tasks from the beginning, with the same ' +
      `arguments.${template === undefined ? '' : ' It uses the current version of the template.'}`,
    command: pluginCommand('resubmit', workflow.metadata),
    run: async () => {
      location.hash = pageHref('workflow', { namespace, name: await createCopy(workflow) });
    },
  };
}

/** Resolves to the name of the new Workflow. */
async function createCopy(workflow: Workflow): Promise<string> {
  const copy = copyOfRun(await unsealRun(workflow));
  const manifest = isConfidential(workflow) ? await sealManifest(copy) : copy;
  return createWorkflow(workflow.metadata.namespace, { apiVersion, kind: 'Workflow', ...manifest });
}

function controlActionsOf(workflow: Workflow): readonly Action[] {
  const { suspend, cancel }: ControlFields = workflow.spec ?? {};
  const state = workflow.status?.state ?? 'Pending';
  if (retryableStates.has(state)) {
    const next = retryPatchOf(workflow, Date.now());
    return [patchAction(workflow, next.deadline === null ? 'Retry without the deadline' : 'Retry what failed', next)];
  }
  if (uncancellableStates.has(state) || cancel === true) return [];
  const pause = suspend === true ? 'Resume' : 'Suspend';
  return [patchAction(workflow, pause, { suspend: suspend !== true }), cancelAction(workflow)];
}

function cancelAction(workflow: Workflow): Action {
  return {
    ...patchAction(workflow, 'Cancel', { cancel: true }),
    isDangerous: true,
    question: `Cancel ${workflow.metadata.name}? Running tasks are asked to stop.`,
  };
}

function patchAction(workflow: Workflow, label: string, spec: ControlFields): Action {
  const { name, namespace } = workflow.metadata;
  const path = isCanvasRun(workflow)
    ? dataPath('canvasruns', namespace, name)
    : arpeggioPath('workflows', namespace, name);
  return {
    label,
    command: patchCommand(pluralOfRun(workflow), workflow.metadata, spec),
    run: () => patch(path, { spec }),
  };
}
