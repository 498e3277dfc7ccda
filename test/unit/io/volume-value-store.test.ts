import { mkdtempSync, promises, rmSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { VolumeValueStore } from '#io/values/volume/volume-value-store.ts';

// A file system that refuses this cannot be had without mounting one.
beforeAll(() => {
  const refusal = Object.assign(new Error('EPERM: operation not permitted'), { code: 'EPERM' });
  vi.spyOn(promises, 'chmod').mockRejectedValue(refusal);
  syncBuiltinESMExports();
});
afterAll(() => {
  vi.restoreAllMocks();
  syncBuiltinESMExports();
});

const mountPath = mkdtempSync(join(tmpdir(), 'arpeggio-share-'));
afterAll(() => rmSync(mountPath, { recursive: true, force: true }));

test('a large result can be stored on a volume that forbids `chmod`, on the first try', async () => {
  const address = { url: 'volume://share/team/large', claim: 'share', folder: 'team/large' };
  const store = new VolumeValueStore({ address, mountPath });
  const place = { run: 'run-1', digest: 'a'.repeat(64) };
  await store.put(place, Buffer.from('[1]'));
  expect((await store.get(place))?.toString()).toBe('[1]');
  expect(promises.chmod).toHaveBeenCalled();
});
