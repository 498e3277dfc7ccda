import { decodeResultMeta, saysEnded } from '#core/celery/result-meta.ts';
import { observeResult, observeUnreadable, type ObservedResult } from '#core/workflow/decide/observe-meta.ts';
import { resultLimitOf } from '#core/workflow/decide/result-limit.ts';
import { endNewerAttempt } from './stopping/newer-attempt.ts';
import type { DrivenRun } from './run/driven-run.ts';
import type { RunPorts } from './ports/run-ports.ts';

type DeliveryPorts = Pick<RunPorts, 'broker' | 'log' | 'payloadLimits'>;

/**
 * Hands a stored result to the run that it belongs to. It is ignored when that run is not driven here or is in another
 * round.
 */
export function deliver(
  { id, text }: { readonly id: string; readonly text: string },
  find: (run48: string) => DrivenRun | undefined,
  ports: DeliveryPorts,
): void {
  const seen = observationOf(id, text, ports);
  const driver = seen === undefined ? undefined : find(seen.run48);
  if (seen === undefined || driver?.run.identity.round !== seen.round) return;
  const { observation } =
    seen.observation.seen === 'TooLarge' ? byLimitOfStep(seen, { id, text }, driver, ports) : seen;
  void endNewerAttempt(driver, observation, ports);
  driver.observe(observation);
}

/** Reads a result again that is too large for most steps. A batch and a task of a sent canvas may return more. */
function byLimitOfStep(
  seen: ObservedResult,
  { id, text }: { readonly id: string; readonly text: string },
  { run }: DrivenRun,
  { payloadLimits }: DeliveryPorts,
): ObservedResult {
  const resultBytes = resultLimitOf(run.plan, seen.observation.step, payloadLimits);
  if (resultBytes === payloadLimits.resultBytes) return seen;
  return observationOf(id, text, { payloadLimits: { ...payloadLimits, resultBytes } }) ?? seen;
}

function observationOf(
  id: string,
  text: string,
  { payloadLimits }: Pick<RunPorts, 'payloadLimits'>,
): ObservedResult | undefined {
  const stored = decodeResultMeta(text);
  if (stored.ok) return observeResult(id, stored.value, payloadLimits);
  return saysEnded(text) ? observeUnreadable(id, stored.error.message) : undefined;
}
