// What `get`, `why`, `result` and `resubmit` of `kubectl arpeggio` do with a past run, whose Workflow is gone.
import { defined } from '#core/base/defined.ts';
import { formatDuration } from '#core/base/format-duration.ts';
import { fieldsOf } from '#core/base/json-fields.ts';
import { plainLine } from '#core/base/plain-text.ts';
import { maxPastSpecCharacters } from '#core/runs/history/past-run.ts';
import type { PastFailure } from '#core/resources/queue-contents/past-workflow.ts';
import { exactResultOf, parsedResultOf } from '#core/resources/workflow/exact-result.ts';
import { stringifyUnmarked } from '#core/resources/workflow/marked-numbers.ts';
import { describeStoredRun, titleAnnotationOf } from '#core/resources/workflow/run-title.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import { pluginCommand } from '#core/reports/why/suggested-commands.ts';
import type { Why } from '#core/reports/why/why.ts';
import { isSealed, needsEditRole } from '#core/resources/sealing/sealed-run.ts';
import { isReference } from '#io/compression/packed-canvas.ts';
import { Unusable } from '../../exit-code.ts';
import { markOf } from '../../show/shown-state.ts';
import type { Invocation } from '../invocation.ts';
import { withClusterFlags } from '../suggested-commands.ts';
import { tableLines } from '../table.ts';
import type { PastRun } from './find-past-run.ts';
import { whyLines } from './run-view.ts';
import { readResult } from './stored-result.ts';

export function printPastRun(call: Invocation, run: PastRun): void {
  const { style } = call.terminal;
  const { metadata, state, done, total, duration, steps = [], failures = [], images = [] } = run;
  const { title, shape } = describeStoredRun(run);
  const head = [style('bold', metadata.name), style(markOf(state).colour, plainLine(state)), `${done}/${total} tasks`];
  const parameters = Object.entries(run.parameters ?? {}).map(([name, value]) => `${name}=${stringifyUnmarked(value)}`);
  const omitted = (run.omittedParameters ?? []).map((name) => `${name}=(too long)`);
  const facts = defined({
    Shape: shape,
    Template: run.template,
    Schedule: run.schedule,
    Parameters: [...parameters, ...omitted].join(' ') || undefined,
    Images: images.map(({ pool, image }) => `${image} (pool ${pool})`).join(', ') || undefined,
    Result: exactResultOf(run),
    'Not shown': run.redacted === true ? needsEditRole : undefined,
  });
  const columns = [
    { title: 'STEP', of: ({ name, task, path }: (typeof steps)[number]) => name ?? task ?? path },
    { title: 'TOOK', of: ({ seconds }: (typeof steps)[number]) => formatDuration(seconds * 1_000) },
  ];
  const lines = [
    [...head, ...[duration, title].flatMap((part) => (part === undefined ? [] : plainLine(part)))].join('  '),
    ...Object.entries(facts).map(([label, text]) => plainLine(`${label}: ${text}`)),
    ...(steps.length === 0 ? [] : tableLines(steps, columns, false)),
    ...failures.map((failure) => plainLine(`Failed: ${describeFailure(failure)}`)),
    ...whyLines(withClusterFlags(call, whyPastRun(run)), style),
  ];
  call.terminal.out(`${lines.join('\n')}\n`);
}

function describeFailure(failure: PastFailure): string {
  const { name, task, path, item, itemPath, type, message } = failure;
  const member = itemPath?.join('.') ?? item ?? failure.member;
  const step = `${name ?? task ?? path}${member === undefined ? '' : ` ${member}`}`;
  return [step, type, ...(message === undefined ? [] : [message])].join(': ');
}

export function whyPastRun(run: PastRun): Why {
  const { metadata, state, finishedAt, message } = run;
  const sentence = `${metadata.name} is a past run, which ended as ${state} at ${finishedAt}: ${message}`;
  const mayHelp = state !== 'Succeeded' && state !== 'Invalid' && resubmitObstacleOf(run) === undefined;
  return mayHelp ? { sentence, command: pluginCommand('resubmit', metadata) } : { sentence };
}

/** A result that the record lacks may still be in the result backend. Throws `Unusable`. */
export async function resultOfPastRun(call: Invocation, run: PastRun, step: string | undefined): Promise<unknown> {
  const { metadata, state, finishedAt, resultTaskId } = run;
  const { name, namespace } = metadata;
  if (step !== undefined)
    throw new Unusable(
      `${name} is a past run, which keeps no results of steps; remove ${step} to get its final result`,
    );
  if (state !== 'Succeeded')
    throw new Unusable(`${name} has no result: it is ${state}; ${pluginCommand('why', metadata)}`);
  call.terminal.err(`${name} is a past run, which ended at ${finishedAt}\n`);
  if (run.result !== undefined) return parsedResultOf(run);
  if (run.redacted === true) throw new Unusable(`the result of ${name} is not shown, because ${needsEditRole}`);
  const stored = resultTaskId === undefined ? undefined : await readResult(call.cluster, namespace, resultTaskId);
  if (stored?.state === 'Found') return stored.value;
  if (stored?.state === 'TooLong')
    throw new Unusable(
      `the result of ${name} is too long to be shown; read task ${resultTaskId} with Celery's AsyncResult`,
    );
  throw new Unusable(`the result of ${name} was not kept: ${whyResultIsAbsent(run)}`);
}

function whyResultIsAbsent({ omitsValues }: PastRun): string {
  return omitsValues === true
    ? "the chart's history.keepValues was false"
    : 'a past run has a result only if its status showed one, and only from Arpeggio 0.9.0 on';
}

/** The Workflow from which a past run is resubmitted. Throws `Unusable` if its spec was not kept whole. */
export function workflowOfPastRun(run: PastRun): Pick<Workflow, 'metadata' | 'spec'> {
  const obstacle = resubmitObstacleOf(run);
  if (obstacle !== undefined) throw new Unusable(`${run.metadata.name} cannot be resubmitted, because ${obstacle}`);
  // The data API adds these two labels.
  const { workflow: _name, state: _state, ...labels } = run.metadata.labels;
  const metadata = {
    name: run.workflow,
    namespace: run.metadata.namespace,
    labels,
    annotations: titleAnnotationOf(run.title),
  };
  return { metadata: metadata as Workflow['metadata'], spec: run.spec };
}

function resubmitObstacleOf({ spec, template, state, metadata, redacted }: PastRun): string | undefined {
  if (redacted === true) return needsEditRole;
  if (isSealed(spec)) return 'it ended while the key of its arguments was missing; send the canvas again';
  if (isReference(fieldsOf(spec)['celeryCanvas']))
    return 'its canvas had hidden arguments or was very large, and only an outline was kept; send the canvas again';
  if (spec !== undefined) return undefined;
  const again =
    template === undefined
      ? 'submit its file again'
      : `kubectl arpeggio submit ${template} -n ${metadata.namespace} -p NAME=VALUE runs its template`;
  const unseen = state === 'Deleted' ? ', or the operator did not see it being deleted' : '';
  return `its spec was not kept: it had over ${maxPastSpecCharacters} characters or very many steps${unseen}; ${again}`;
}
