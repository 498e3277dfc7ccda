import { expect, test } from 'vitest';
import { ApiFailure } from '#io/kube/api-failure.ts';
import type { KubeClient } from '#io/kube/client.ts';
import { createSignal } from '#io/kube/create-signal.ts';
import { errorOfResponse } from '#io/kube/kube-error.ts';

test.each([
  { failure: new ApiFailure('NotFound', 'no such run', { missing: 'NoRun' }), error: 'no such run' },
  {
    failure: new ApiFailure('NotFound', 'no such path'),
    error: "no such path; signals need the data API (the chart's dataApi.enabled)",
  },
])('a refused signal mentions the data API unless its run is missing: $error', async ({ failure, error }) => {
  const call = () => Promise.reject(errorOfResponse('POST /signals', 404, JSON.stringify(failure.toStatus())));
  expect(await createSignal({ call } as unknown as KubeClient, 'ml', '{}')).toEqual({ ok: false, error });
});
