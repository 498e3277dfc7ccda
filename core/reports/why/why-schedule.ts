// Implements `kubectl arpeggio why` for a CronWorkflow: explains why it starts no runs, is stuck behind one, keeps
// failing or skips times, or else says when its next run begins.
import { defined } from '#core/base/defined.ts';
import type { Condition } from '#core/resources/condition.ts';
import type { CronWorkflowSpec } from '#core/resources/schedules/cron-workflow.ts';
import type { CronWorkflowStatus } from '#core/resources/schedules/cron-workflow-status.ts';
import { skipReasons, type SkipReason } from '#core/resources/schedules/schedule-reasons.ts';
import { commandOfCauses } from './status-causes.ts';
import { describeCommand, doctorCommand, editCommand, patchCommand, pluginCommand } from './suggested-commands.ts';
import { runsByName } from './object-indexes.ts';
import { blamedRootOf, troubleOf } from './doctor/root-cause.ts';
import { runTroubles } from './doctor/run-troubles.ts';
import { combineWhys, combineSeriousTroubles } from './combine-explanations.ts';
import {
  conditionOf,
  pluralize,
  type CauseName,
  type ObjectIdentity,
  type ObservedRun,
  type WhyContext,
  type Trouble,
  type Why,
} from './why.ts';

export interface ObservedSchedule {
  readonly metadata: ObjectIdentity;
  readonly spec: Pick<CronWorkflowSpec, 'suspend'>;
  readonly status?: CronWorkflowStatus;
}

/** The most serious cause comes first. */
export function whySchedule(schedule: ObservedSchedule, context: WhyContext = {}): Why {
  const { metadata, spec } = schedule;
  const trouble = combineSeriousTroubles(scheduleTroubles(schedule, context));
  if (spec.suspend !== true)
    return combineWhys([trouble ?? describeHealthySchedule(schedule), ...blockedRun(schedule, context)]);
  const command = patchCommand('cronworkflows', metadata, { suspend: false });
  return combineWhys([{ sentence: `CronWorkflow ${metadata.name} is suspended`, command }, trouble]);
}

/**
 * Reports a blocked run. If runs may overlap, no time is skipped however many of them wait, so the oldest one is
 * reported for all.
 */
function blockedRun({ status }: ObservedSchedule, context: WhyContext): readonly Why[] {
  const name = status?.active?.[0]?.workflow ?? '';
  const [run] = runsByName(context.runs ?? [], [name]);
  if (run === undefined || status?.state === 'Stuck' || runTroubles(run, context).length === 0) return [];
  return [{ ...run.why, sentence: `its run ${name} is blocked: ${run.why.sentence}` }];
}

/**
 * Returns all problems that need a person. Failures of a suspended schedule are omitted, because whoever suspended it
 * has seen them.
 */
export function scheduleTroubles(schedule: ObservedSchedule, context: WhyContext = {}): readonly Trouble[] {
  const own = cannotStart(schedule);
  if (schedule.spec.suspend === true) return own;
  return [
    ...own,
    ...stuck(schedule, context),
    ...failing(schedule, context),
    ...(own.length > 0 ? [] : missed(schedule)),
  ];
}

/**
 * The number of consecutive failures from which the schedule is reported. A single failure may be bad luck, and is
 * shown only on its run.
 */
const minFailuresInRow = 2;

/** Undefined unless the latest runs have all ended without success. */
export function failingText({ failing: runs }: CronWorkflowStatus): string | undefined {
  if (runs === undefined || runs.runs < minFailuresInRow) return undefined;
  return `the latest ${runs.runs} runs did not succeed; the last one was ${runs.workflow}: ${runs.message}`;
}

const causes: Readonly<Record<string, CauseName | undefined>> = {
  Invalid: 'ScheduleInvalid',
  TemplateNotReady: 'TemplateNotReady',
  Refused: 'RunRefused',
  TooManyRunning: 'TooManyRunning',
};

function cannotStart(schedule: ObservedSchedule): readonly Trouble[] {
  const { metadata } = schedule;
  const ready = conditionOf(schedule, 'Ready');
  if (ready?.status !== 'False') return [];
  const { reason, message } = ready;
  const sentence = `CronWorkflow ${metadata.name} cannot start runs: ${message}`;
  const command = commandOfCauses(ready, metadata.namespace) ?? startCommand(metadata, ready);
  return [troubleOf({ cause: causes[reason] ?? 'Unknown', sentence, ...defined({ command }) }, blamedRootOf(ready))];
}

function startCommand(metadata: ObjectIdentity, ready: Condition): string | undefined {
  const { namespace } = metadata;
  const { reason } = ready;
  // Only the causes say whether the template or the schedule must change, and format 9 has none.
  if (reason === 'TemplateNotReady' && ready.causes === undefined) return undefined;
  if (reason === 'Invalid' || reason === 'TemplateNotReady') return editCommand('cronworkflows', metadata);
  return reason === 'TooManyRunning'
    ? `kubectl arpeggio get -n ${namespace}`
    : describeCommand('cronworkflows', metadata);
}

/** If the run is blocked, the schedule is affected by the same causes, and their commands help. */
function stuck(schedule: ObservedSchedule, context: WhyContext): readonly Trouble[] {
  const { metadata, status } = schedule;
  const ready = conditionOf(schedule, 'Ready');
  if (ready?.reason !== 'Stuck') return [];
  const name = status?.behind?.workflow ?? '';
  const sentence = `CronWorkflow ${metadata.name} is stuck: ${ready.message}`;
  const root = `stuck schedule ${metadata.name}`;
  const [run] = runsByName(context.runs ?? [], [name]);
  if (run === undefined)
    return [troubleOf({ cause: 'ScheduleStuck', sentence, command: whyCommandFor(name, metadata) }, root)];
  return [behindRun(run, context, troubleOf({ sentence }, root))];
}

function behindRun(run: ObservedRun, context: WhyContext, own: Trouble): Trouble {
  const { why, metadata, state } = run;
  const [held] = runTroubles(run, context);
  const isFixable = held !== undefined || state === 'Suspended' || why.cause === 'AwaitingSignal';
  const command = (isFixable ? why.command : undefined) ?? pluginCommand('why', metadata);
  const sentence = `${own.why.sentence}: ${why.sentence}`;
  return troubleOf({ ...why, cause: 'ScheduleStuck', sentence, command }, held?.root ?? own.root);
}

/** The root cause key for the failed runs of a schedule, once they count as a problem of the schedule. */
export const failingRoot = (schedule: string): string => `failing schedule ${schedule}`;

function failing({ metadata, status = {} }: ObservedSchedule, { runs }: WhyContext): readonly Trouble[] {
  const text = failingText(status);
  if (text === undefined) return [];
  const name = status.failing?.workflow ?? '';
  const [run] = runsByName(runs ?? [], [name]);
  const command =
    run === undefined ? describeCommand('cronworkflows', metadata) : (run.why.command ?? whyCommandFor(name, metadata));
  const sentence = `CronWorkflow ${metadata.name} keeps failing: ${text}`;
  return [troubleOf({ cause: 'RunsFail', sentence, command }, failingRoot(metadata.name))];
}

/** Reports skips that nobody asked for. They are reported until a later time gets its run. */
function missed({ metadata, status: { skips = [], lastRun } = {} }: ObservedSchedule): readonly Trouble[] {
  const [skip] = skips;
  if ((skip?.reason !== 'Missed' && skip?.reason !== 'TooLate') || skip.lastTime < (lastRun?.time ?? '')) return [];
  const sentence =
    `CronWorkflow ${metadata.name} skipped the run scheduled for ${skip.lastTime}. ` +
    skipReasons[skip.reason as SkipReason];
  return [troubleOf({ cause: 'TimesSkipped', sentence, command: describeCommand('cronworkflows', metadata) })];
}

function describeHealthySchedule(schedule: ObservedSchedule): Why {
  const { metadata, status = {} } = schedule;
  const ready = conditionOf(schedule, 'Ready');
  if (ready === undefined)
    return {
      sentence: `the operator has not reconciled CronWorkflow ${metadata.name} yet`,
      command: doctorCommand(metadata),
    };
  const { nextRun, behind, failing: failed } = status;
  const isDue = ready.reason === 'Scheduled' && nextRun !== undefined;
  const parts = [
    isDue ? `the next run of CronWorkflow ${metadata.name} begins at ${nextRun}` : ready.message,
    ...describeHistory(status),
  ];
  const run = behind?.workflow;
  const command =
    run === undefined ? failed && describeCommand('cronworkflows', metadata) : whyCommandFor(run, metadata);
  return { sentence: parts.join('; '), ...(command === undefined ? {} : { command }) };
}

function describeHistory({
  lastOutcome,
  failing: failed,
  skips = [],
  backfill,
}: CronWorkflowStatus): readonly string[] {
  const lost = backfill?.failed ?? 0;
  const error = failed === undefined ? '' : `; ${failed.workflow}: ${failed.message}`;
  return [
    ...(lastOutcome === undefined ? [] : [`its latest run ended as ${lastOutcome.state}${error}`]),
    ...skips.map(
      ({ reason, count, lastTime }) =>
        `${pluralize(count, 'scheduled run')} skipped with reason ${reason}, the latest for ${lastTime}`,
    ),
    ...(lost === 0 ? [] : [`${pluralize(lost, 'run')} of its backfill failed`]),
  ];
}

function whyCommandFor(run: string, metadata: ObjectIdentity): string {
  return run === '' ? describeCommand('cronworkflows', metadata) : pluginCommand('why', { ...metadata, name: run });
}
