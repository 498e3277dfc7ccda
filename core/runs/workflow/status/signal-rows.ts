// Builds the parts of a Workflow's status that describe its `wait` steps: which are waiting, and who has signalled.

import { defined } from '#core/base/defined.ts';
import { msOf } from '#core/base/iso-date.ts';
import { parseJson, type JsonText } from '#core/base/json-text.ts';
import { plainLine, plainText } from '#core/base/plain-text.ts';
import { truncateText } from '#core/base/truncate.ts';
import { stepAt, type Plan, type PlanStep, enclosingMapsOf } from '#core/runs/canvas/plan.ts';
import { textOfValue } from '#core/resources/templates/parameters.ts';
import { maxChoiceLength, maxWaitRows } from '#core/resources/workflow/workflow-status-rows.ts';
import type { WaitingFor, SignalStatus } from '#core/resources/workflow/workflow-status.ts';
import { droppedSignalsOf } from '#core/reports/why/runs/why-signal.ts';
import type { RunView } from '#core/runs/workflow/evaluate/run-view.ts';
import { expiryTicksOf } from '#core/runs/workflow/evaluate/visit-wait.ts';
import { addressOfSignal, type SignalAddress } from '#core/runs/workflow/signals/signal.ts';
import { unusedStateOf } from '#core/runs/workflow/signals/signal-use.ts';
import { positionsOf } from '#core/runs/workflow/state/map-instance.ts';
import { forEachCurrentSlotOf } from '#core/runs/workflow/state/passes.ts';
import { tickMs, readSlot } from '#core/runs/workflow/state/slots.ts';
import { clusterStartOf } from '../state/run-state.ts';

type TimeText = (ms: number) => string;

/** The waits that are due, in the order of the spec. */
export function waitingRowsOf({ plan, state, evaluation }: RunView, timeText: TimeText): readonly WaitingFor[] {
  if (plan.hasWaits !== true) return [];
  const rows: WaitingFor[] = [];
  const timeOf = (ticks: number): string => timeText(clusterStartOf(state) + ticks * tickMs);
  for (const wait of plan.steps.filter((step) => step.kind === 'Wait')) {
    forEachCurrentSlotOf(plan, state, wait, ({ index: step, signal, path, type }, member, at) => {
      const slot = readSlot(state.slots, at);
      if (rows.length >= maxWaitRows || slot.state !== 'Scheduled' || evaluation.states[at] !== 'Active') return;
      const expiry = expiryTicksOf(wait, slot);
      const where = itemAndPassOf(plan, { step, positions: positionsOf(plan, state.maps, { step, member }) });
      const expiresAt = expiry === Infinity ? undefined : timeOf(expiry);
      rows.push({ signal, step, path, since: timeOf(slot.atTicks), ...defined({ expiresAt, type }), ...where });
    });
  }
  return rows;
}

interface SignalRowContext {
  readonly timeText: TimeText;
  readonly showResult: boolean;
  readonly round?: number;
}

/** The run deletes the signals of earlier passes and rounds, so their rows are carried over from the last status. */
export function signalRowsOf(
  view: RunView,
  { timeText, showResult, round: currentRound = 0 }: SignalRowContext,
  shown: readonly SignalStatus[] = [],
): readonly SignalStatus[] {
  const { plan, state } = view;
  const inOrder = [...(state.signals ?? [])].sort(([, one], [, other]) => one.atMs - other.atMs);
  const stored = inOrder.map(([key, { value, sender, verified, atMs, note, failure, round, pass }]): SignalStatus => {
    const address = addressOfSignal(key);
    const step = stepAt(plan, address.step);
    return {
      signal: step.kind === 'Wait' ? step.signal : '',
      sender: plainLine(sender),
      verified,
      at: timeText(atMs),
      ...defined({
        choice: showResult && failure === undefined ? choiceOf(step, value) : undefined,
        note: note && plainText(note),
        rejected: failure === undefined ? undefined : true,
        round: round === 0 ? undefined : round,
      }),
      ...itemAndPassOf(plan, address),
      ...defined({ pass, unused: unusedStateOf(view, key) }),
    };
  });
  // If a signal that was last seen unused is gone, then a new round has dropped it, or an earlier pass has used it.
  const earlier = shown.map(({ unused, ...row }): SignalStatus =>
    unused === 'Dropped' || (unused === 'Kept' && (row.round ?? 0) < currentRound)
      ? { ...row, unused: 'Dropped' }
      : row,
  );
  const rows = new Map(
    [...earlier, ...stored].map((row) => [[row.signal, row.at, row.item, row.pass, row.round].join('/'), row]),
  );
  return selectRows([...rows.values()]);
}

/** The latest rows. Up to half of them give way to older signals that somebody has to send again. */
function selectRows(rows: readonly SignalStatus[]): readonly SignalStatus[] {
  const timed = rows.map((row) => ({ row, atMs: msOf(row.at) }));
  const sorted = timed.sort((one, other) => one.atMs - other.atMs).map(({ row }) => row);
  const selected = new Set(droppedSignalsOf(sorted).slice(-maxWaitRows / 2));
  for (const row of sorted.toReversed()) if (selected.size < maxWaitRows) selected.add(row);
  return sorted.filter((row) => selected.has(row));
}

/** A value that the spec itself lists is shown, so that a yes can be told from a no. Any other value is data. */
function choiceOf(step: PlanStep, value: JsonText): string | undefined {
  const isChoice = step.kind === 'Wait' && (step.type === 'boolean' || step.enum !== undefined);
  return isChoice ? truncateText(plainLine(textOfValue(parseJson(value))), maxChoiceLength) : undefined;
}

/** Splits the positions of a step's member into its items, and the pass of the innermost loop. */
export function itemAndPassOf(plan: Plan, { step, positions }: SignalAddress): Pick<WaitingFor, 'item' | 'pass'> {
  const around = enclosingMapsOf(plan, stepAt(plan, step));
  const item = positions.filter((_, depth) => around[depth]?.loop === undefined);
  const pass = positions[around.findLastIndex(({ loop }) => loop !== undefined)];
  return { ...(item.length === 0 ? {} : { item }), ...(pass === undefined ? {} : { pass: pass + 1 }) };
}
