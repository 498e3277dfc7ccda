import { expect, test, vi } from 'vitest';
import { noTelemetry } from '#core/reports/telemetry/telemetry.ts';
import { KubeError } from '#io/kube/kube-error.ts';
import { runController } from '#operator/control/controller.ts';

const quiet = (): void => undefined;
const log = { debug: quiet, info: quiet, warn: quiet, error: quiet };

test.each([
  [new KubeError('Conflict', 'it changed'), 'done'],
  [new KubeError('Forbidden', 'no right'), 'failed'],
])(
  'the controller metrics count a reconcile that throws as failed unless the error is a Conflict: %s counts as %s',
  async (error, outcome) => {
    const reconciled = vi.fn();
    const controller = { name: 'pool', reconcile: () => Promise.reject(error) };
    const options = { concurrency: 1, log, signal: new AbortController().signal };
    const running = runController(controller, { ...options, telemetry: { ...noTelemetry, reconciled } });
    running.enqueue('ml/gpu');
    await vi.waitFor(() => expect(reconciled).toHaveBeenCalledWith('pool', outcome, expect.any(Number)), 10_000);
    await running.close();
  },
);
