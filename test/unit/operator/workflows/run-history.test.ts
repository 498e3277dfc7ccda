import { expect, test } from 'vitest';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import { BrokerUnavailable } from '#io/brokers/broker.ts';
import type { KubeClient } from '#io/kube/client.ts';
import { isWorthRetrying, RunHistory } from '#operator/reporting/history/run-history.ts';
import { realPorts } from '#operator/term-ports.ts';
import type { RunDriver } from '#operator/engine/driver/run-driver.ts';

/** Client and driver are not reached, because the connection comes first. */
test('an ended run waits a moment for its record, but not for ever', async () => {
  let nowMs = 0;
  const warnings: string[] = [];
  const quiet = (): void => undefined;
  const history = new RunHistory({
    store: realPorts.pastRuns,
    client: undefined as unknown as KubeClient,
    // The Redis of the run has gone away.
    connections: { get: () => ({ state: 'Opening' }) },
    bounds: { maxRuns: 10, maxAgeMs: 1_000 },
    areCopied: false,
    log: { debug: quiet, info: quiet, error: quiet, warn: (_fields, message) => warnings.push(message) },
    nowMs: () => nowMs,
  });
  const metadata = { namespace: 'n', name: 'nightly', uid: 'u' };
  const add = () => history.add({ metadata } as Workflow, { state: 'Succeeded' }, undefined as unknown as RunDriver);
  expect(await add()).toBe('Later');
  nowMs = 10_000;
  expect(await add()).toBe('Later');
  nowMs = 20_000;
  expect(await add()).toBe('Done');
  expect(warnings).toEqual(['the run has ended, but could not be recorded in the run history']);
});

test.each(['isForbidden', 'isRefusal'])('a run ends at once if Redis refuses its record: %s', (why) => {
  expect(isWorthRetrying(new BrokerUnavailable('the broker did not answer'), 0)).toBe(true);
  expect(isWorthRetrying(new BrokerUnavailable('the broker refused', { [why]: true }), 0)).toBe(false);
});
