import { expect, test } from 'vitest';
import { unresponsiveWorkerCause } from '#core/reports/why/runs/unresponsive-worker.ts';

const worker = { path: 'spec', pod: 'w-1', node: 'n', since: '2027-01-01T00:00:00Z' };

test('`kubectl arpeggio why` advises force-deleting an unresponsive pod that is draining, since the kubelet does not shorten its grace period', () => {
  const { sentence, command } = unresponsiveWorkerCause({ ...worker, stoppedContainer: 'mesh' }, 'shop');
  expect(command).toBe('kubectl delete pod w-1 -n shop --force');
  expect(sentence).toContain('--force to run its tasks again (its worker may go on until drainTimeout)');
});

test('for an unresponsive pod that is not draining, `kubectl arpeggio why` advises deleting it with a grace period of one second', () => {
  const { sentence, command } = unresponsiveWorkerCause(worker, 'shop');
  expect(command).toBe('kubectl delete pod w-1 -n shop --grace-period=1');
  expect(sentence).toContain('with --force if it is already terminating');
});
