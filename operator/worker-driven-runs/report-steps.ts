// Records metrics and trace spans for the steps of worker-driven runs (small canvases whose workers send each next
// step), as the engine does for the runs that it drives.
import { run48Of } from '#core/base/task-id.ts';
import type { StoredCanvasRun } from '#core/resources/sent-canvases/stored-canvas-run.ts';
import { encodedIdOf, isSent, sentAtMsOf, type RunRecord } from '#core/runs/worker-driven/run-record.ts';
import type { StoredWithPlan } from '#core/runs/worker-driven/stored-status.ts';
import { errorTypeOfTask } from '#core/reports/telemetry/error-types.ts';
import { taskOutcomeOf } from '#core/reports/telemetry/telemetry.ts';
import { readSlot } from '#core/runs/workflow/state/slots.ts';
import { settingsOf } from '../controllers/workflow/workflow-settings.ts';
import { wireNameOf } from '../observed/task-queues.ts';
import type { RunPorts } from '../engine/ports/run-ports.ts';
import { RunTrace } from '../engine/run/run-trace.ts';
import type { ReadingContext } from './translate-record.ts';

/** Call it once for each run, when it has finished or the engine has taken it over. */
export function reportSteps(record: RunRecord, { ref, queues }: ReadingContext, { telemetry }: RunPorts): void {
  if (telemetry === undefined) return;
  for (const step of record.steps) {
    const name = queues.find((each) => wireNameOf(each) === step.queue)?.metadata.name;
    if (name === undefined || !isSent(record, step)) continue;
    const queue = { namespace: ref.namespace, name };
    const claim = record.claims.get(step.step);
    telemetry.tasksSent(queue, 1);
    if (claim === undefined || claim.outcome === 'Stopped') continue;
    const seconds = Math.max(0, claim.atMs - sentAtMsOf(record, step)) / 1_000;
    telemetry.taskEnded(queue, claim.outcome === 'Succeeded' ? 'succeeded' : 'failed', seconds);
  }
}

interface TracedRun {
  readonly record: RunRecord;
  readonly workflow: StoredCanvasRun;
  readonly state: StoredWithPlan;
}

/** Adds a span for each step that has ended. Returns the trace, or undefined if tracing is off. */
export function traceSteps({ record, workflow, state }: TracedRun, { tracing }: RunPorts): RunTrace | undefined {
  const trace = RunTrace.of(settingsOf(workflow), run48Of(record.uid), tracing);
  if (trace === undefined) return undefined;
  for (const each of record.steps) {
    const at = each.step;
    const step = state.plan.steps[each.step];
    const slot = readSlot(state.stored.slots, at);
    const keep = state.stored.kept.get(at);
    if (step?.kind !== 'Task' || !['Succeeded', 'Failed'].includes(slot.state)) continue;
    const times = { startMs: sentAtMsOf(record, each), endMs: record.claims.get(at)?.atMs ?? sentAtMsOf(record, each) };
    const errorType = errorTypeOfTask({ slot, ...(typeof keep === 'string' ? { keep } : {}) });
    trace.addTask(
      { id: encodedIdOf(record.uid, at), round: 0, task: step.task, ...times },
      { queue: state.queues.get(at) ?? '', routingKey: each.queue, outcome: taskOutcomeOf(slot.state), errorType },
    );
  }
  return trace;
}
