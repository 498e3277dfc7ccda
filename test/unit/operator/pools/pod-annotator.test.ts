import { describe, expect, test } from 'vitest';
import type { KubeClient } from '#io/kube/client.ts';
import { KubeError, type KubeErrorCode } from '#io/kube/kube-error.ts';
import { PodAnnotator } from '#operator/controllers/worker-pool/pod-annotator.ts';
import type { Pod } from '#operator/observed/observed-objects.ts';

const pod = { metadata: { name: 'p', namespace: 'ml', uid: 'u' } } as unknown as Pod;

/** An annotator whose API server answers with this, and what it logged. */
function annotatorRefused(code: KubeErrorCode) {
  const told: unknown[] = [];
  const clock = { nowMs: 0 };
  let calls = 0;
  const client = {
    call: () => {
      calls += 1;
      return Promise.reject(new KubeError(code, 'admission webhook "labels.example" denied the request'));
    },
  } as unknown as KubeClient;
  const log = { warn: (fields: unknown) => told.push(fields) };
  const annotator = new PodAnnotator({
    client,
    log,
    reflectors: {},
    nowMs: () => clock.nowMs,
  } as unknown as ConstructorParameters<typeof PodAnnotator>[0]);
  return { annotator, told, clock, calls: () => calls };
}

describe("the operator's patches of pod annotations", () => {
  test.each(['Forbidden', 'Invalid', 'Refused'] as const)(
    'do not fail the reconcile when the API server rejects them as %s, and the rejection is reported once',
    async (code) => {
      const { annotator, told } = annotatorRefused(code);
      await annotator.annotate(pod, { a: '1' });
      await annotator.annotate(pod, { a: '1' });
      expect(told).toHaveLength(1);
    },
  );

  test('are retried once a minute if they are refused', async () => {
    const { annotator, clock, calls } = annotatorRefused('Forbidden');
    for (clock.nowMs = 0; clock.nowMs <= 60_000; clock.nowMs += 1_000) await annotator.annotate(pod, { a: '1' });
    expect(calls()).toBe(2);
  });

  test('fail the reconcile, so that it is retried, when the API server is unavailable', async () => {
    const { annotator, told } = annotatorRefused('ServerFailed');
    await expect(annotator.annotate(pod, { a: '1' })).rejects.toThrow();
    expect(told).toEqual([]);
  });
});
