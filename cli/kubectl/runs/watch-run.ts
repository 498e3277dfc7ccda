// The `kubectl arpeggio watch` subcommand, which also serves `--watch` and `--wait`. Follows a run until it ends, as a
// live tree on a terminal and as plain lines elsewhere.
import { plainLine } from '#core/base/plain-text.ts';
import { whyWorkflow } from '#core/reports/why/runs/why-workflow.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import { LiveArea } from '../../show/live-area.ts';
import type { Invocation } from '../invocation.ts';
import { findWorkflow, singleArgument } from '../find-objects.ts';
import { exitCodeOfState, pluginExitCodes } from '../plugin-exit-codes.ts';
import { followRun, hasEnded } from './follow-run.ts';
import { readRunDetails } from './read-run.ts';
import { renderRunView, type RunDetails } from './run-view.ts';

/** Runs `watch`. The exit code reflects the outcome of the run. */
export async function watchRun(call: Invocation): Promise<number> {
  return watchWorkflow(call, await findWorkflow(call, singleArgument(call, 'the name of a Workflow')));
}

export async function watchWorkflow(call: Invocation, workflow: Workflow): Promise<number> {
  return call.terminal.isLive ? watchLive(call, workflow) : waitForRun(call, workflow);
}

/**
 * How often the tasks, queues and pools of a run are read again while its Workflow is unchanged. Reading hundreds of
 * tasks is expensive for Redis.
 */
const refreshIntervalMs = 5_000;

async function watchLive(call: Invocation, workflow: Workflow): Promise<number> {
  const { terminal } = call;
  const area = new LiveArea({ write: (text) => terminal.out(text), columns: () => terminal.size().columns });
  let last = workflow;
  let facts: RunDetails | undefined;
  let readAtMs = 0;
  try {
    for await (const seen of followRun(call, workflow)) {
      last = seen;
      const isNew = seen.metadata.resourceVersion !== facts?.workflow.metadata.resourceVersion;
      if (facts === undefined || isNew || Date.now() - readAtMs > refreshIntervalMs) {
        facts = await readRunDetails(call, seen);
        readAtMs = Date.now();
      }
      const viewOptions = { style: terminal.style, maxLines: terminal.size().rows - 1, nowMs: Date.now() };
      area.draw(renderRunView(facts, viewOptions));
    }
  } finally {
    area.end();
  }
  return finishWatching(call, last);
}

/** Waits until the run ends and prints a line for each change, which suits pipes and logs. */
export async function waitForRun(call: Invocation, workflow: Workflow): Promise<number> {
  let last = workflow;
  let lastLine = '';
  for await (const seen of followRun(call, workflow)) {
    last = seen;
    const { state = 'Pending', progress } = seen.status ?? {};
    const line = plainLine(
      [seen.metadata.name, state, progress, whyWorkflow(seen).sentence].filter(Boolean).join('  '),
    );
    if (line !== lastLine) call.terminal.err(`${line}\n`);
    lastLine = line;
  }
  return finishWatching(call, last);
}

/**
 * Returns the exit code after watching a run. If the run has not ended, tells the user that it continues: Ctrl-C only
 * stops the watching.
 */
export function finishWatching({ terminal }: Invocation, workflow: Workflow): number {
  if (hasEnded(workflow)) return exitCodeOfState(workflow.status?.state ?? '');
  const { name, namespace } = workflow.metadata;
  terminal.err(
    `\n${name} continues to run. Watch it again with kubectl arpeggio watch ${name} -n ${namespace}, or stop it ` +
      'with kubectl arpeggio cancel.\n',
  );
  return pluginExitCodes.Cancelled;
}
