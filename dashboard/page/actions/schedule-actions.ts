// The actions that the Schedules page offers for a CronWorkflow: suspend or resume it, and start a run now.
import type { CronWorkflow } from '#core/resources/schedules/cron-workflow.ts';
import { manualRunOf } from '#core/runs/schedules/manual-run.ts';
import { patchCommand } from '#core/reports/why/suggested-commands.ts';
import { Problem } from '../connection/problem.ts';
import { arpeggioPath, createWorkflow, patch, readLosslessJson } from '../connection/request.ts';
import type { Action } from './action.ts';
import { showNewRun } from './workflow-actions.ts';

/** Suspends a schedule, which then skips its scheduled times, or resumes it from the next one. */
export function suspendAction({ metadata, spec }: CronWorkflow): Action {
  // Null removes the field, so that the object again matches a manifest that omits it.
  const change = { suspend: spec.suspend === true ? null : true };
  return {
    label: spec.suspend === true ? 'Resume' : 'Suspend',
    command: patchCommand('cronworkflows', metadata, change),
    run: async () => {
      const { uid, namespace, name } = metadata;
      await patch(arpeggioPath('cronworkflows', namespace, name), { metadata: { uid }, spec: change });
      return `${spec.suspend === true ? 'Resumed' : 'Suspended'} schedule ${namespace}/${name}.`;
    },
  };
}

/** Starts one extra run outside the schedule, and navigates to its page. */
export function startAction(schedule: CronWorkflow): Action {
  const { namespace, name } = schedule.metadata;
  const activeRuns = schedule.status?.active?.length ?? 0;
  const overlapWarning =
    activeRuns === 0
      ? ''
      : ` It runs concurrently with ${activeRuns === 1 ? 'a run that has' : `${activeRuns} runs that have`} not ` +
        'ended, regardless of spec.overlap.';
  return {
    label: 'Start now',
    question: `Start ${name} now?`,
    note:
      'This starts one extra Workflow, with the current time as its scheduled time. The scheduled runs are not ' +
      `affected.${overlapWarning}`,
    command: `kubectl arpeggio submit schedule/${name} -n ${namespace}`,
    run: async () => {
      const run = manualRunOf(await readLosslessJson(arpeggioPath('cronworkflows', namespace, name)), Date.now());
      if (!run.ok) throw new Problem('Refused', run.error);
      return showNewRun(namespace, await createWorkflow(namespace, run.value));
    },
  };
}
