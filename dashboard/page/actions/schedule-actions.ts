// The actions that the Schedules page offers for a CronWorkflow: suspend or resume it, and start a run now.
import { stringifyJson } from '#core/base/json-text.ts';
import type { CronWorkflow } from '#core/resources/schedules/cron-workflow.ts';
import { extraRunOf } from '#core/schedules/extra-run.ts';
import { patchCommand, shellWord } from '#core/why/commands.ts';
import { addressOf } from '../address/routes.ts';
import { Problem } from '../connection/problem.ts';
import { arpeggioPath, createWorkflow, patch, readExactly } from '../connection/request.ts';
import type { Action } from './action.ts';

/** Suspends a schedule, which then skips its scheduled times, or resumes it from the next one. */
export function suspendAction({ metadata, spec }: CronWorkflow): Action {
  // Null removes the field, so that the object again matches a manifest that omits it.
  const change = { suspend: spec.suspend === true ? null : true };
  return {
    label: spec.suspend === true ? 'Resume' : 'Suspend',
    command: patchCommand('cronworkflows', metadata, change),
    run: () => patch(arpeggioPath('cronworkflows', metadata.namespace, metadata.name), { spec: change }),
  };
}

/** Starts one extra run outside the schedule, and navigates to its page. */
export function startAction(schedule: CronWorkflow): Action {
  const { namespace, name } = schedule.metadata;
  const unended = schedule.status?.active?.length ?? 0;
  const beside =
    unended === 0
      ? ''
      : ` It runs beside ${unended === 1 ? 'a run that has' : `${unended} runs that have`} not ended, whatever overlap says.`;
  return {
    label: 'Start now',
    question: `Start ${name} now?`,
    note: `One more Workflow runs, for the present time. The scheduled runs stay as they are.${beside}`,
    // Computed lazily, because a list has many schedules and only the dialog reads the command.
    get command() {
      const run = extraRunOf(schedule, Date.now());
      return run.ok ? `printf %s ${shellWord(stringifyJson(run.value))} | kubectl create -f -` : undefined;
    },
    run: async () => {
      const run = extraRunOf(await readExactly(arpeggioPath('cronworkflows', namespace, name)), Date.now());
      if (!run.ok) throw new Problem('Refused', run.error);
      location.hash = addressOf('workflow', { namespace, name: await createWorkflow(namespace, run.value) });
    },
  };
}
