// Carries out `spec.cancelHandlers`: ends the handlers (`link`, `linkError` and `finally`) that a run waits for.
import { engineFailure } from '#core/runs/workflow/state/failure.ts';
import { forEachTaskSlot } from '#core/runs/workflow/state/layout.ts';
import { readSlot } from '#core/runs/workflow/state/slots.ts';
import type { RunPorts } from '../ports/run-ports.ts';
import { outstandingOf } from '../run/outstanding.ts';
import type { RunHandle } from '../run/run-handle.ts';
import { stopAll } from './withdraw.ts';

/**
 * Records each handler that is due, scheduled or in flight as cancelled, without waiting for it to stop. The next call
 * ends those that become due as a result. They are not sent meanwhile, because the run publishes nothing any more.
 */
export async function cancelHandlers(
  driver: RunHandle,
  ports: Pick<RunPorts, 'broker' | 'results' | 'log'>,
): Promise<void> {
  const { plan, state, evaluation } = driver.run.view;
  const sent = outstandingOf(driver).filter(({ step }) => plan.steps[step]?.role !== 'Member');
  const failure = engineFailure('Cancelled', 'spec.cancelHandlers is true');
  forEachTaskSlot(plan, state.maps, (step, member, at) => {
    if (step.role === 'Member' || evaluation.states[at] !== 'Active') return;
    const { attempt } = readSlot(state.slots, at);
    driver.observe({ step: step.index, member, attempt, seen: 'Revoked', failure });
  });
  await stopAll(sent, ports);
}
