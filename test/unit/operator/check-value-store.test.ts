import { expect, onTestFinished, test, vi } from 'vitest';
import { S3ValueStore } from '#io/values/s3/s3-value-store.ts';
import type { JobDeps, JobScope } from '#operator/maintenance/job.ts';
import { checkValueStore } from '#operator/maintenance/check-value-store.ts';

test('the operator probes a healthy object store only rarely, but probes it at once when a queue reports an overdue task', async () => {
  const probe = vi.spyOn(S3ValueStore.prototype, 'removeRun').mockResolvedValue(undefined);
  onTestFinished(() => probe.mockRestore());
  const diagnoses: object[] = [];
  const deps = { config: {}, queueDiagnoses: { get: () => new Map([['work', { diagnoses }]]) } } as unknown as JobDeps;
  const values = {
    bucket: 'values',
    prefix: '',
    host: 'store.test',
    port: 9000,
    account: { accessKey: 'a', secretKey: 'b' },
  };
  const scope = {
    connection: { ref: { namespace: 'ml' }, settings: { values } },
    report: () => undefined,
  } as unknown as JobScope;
  const work = checkValueStore(deps, () => [])?.onConnection?.(scope);
  for (let pass = 0; pass < 21; pass += 1) await work?.run?.();
  expect(probe).toHaveBeenCalledTimes(2);
  diagnoses.push({ cause: 'TaskOverdue' });
  await work?.run?.();
  expect(probe).toHaveBeenCalledTimes(3);
});
