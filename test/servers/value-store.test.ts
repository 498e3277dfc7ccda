import { createHash } from 'node:crypto';
import { mkdtempSync, readdirSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { parseValueAddress, type ObjectStoreAddress } from '#core/connection/value-address.ts';
import { MemoryValueStore } from '#io/values/memory/memory-value-store.ts';
import { S3ValueStore } from '#io/values/s3/s3-value-store.ts';
import { ValueStoreFailure, type ValueLocation, type ValueStore } from '#io/values/value-store.ts';
import { VolumeValueStore } from '#io/values/volume/volume-value-store.ts';
import { startObjectStore, type ObjectStore } from '../support/servers/object-store.ts';

let server: ObjectStore;
const mountPath = mkdtempSync(join(tmpdir(), 'arpeggio-volume-'));
const volume = { url: 'volume://values/a/b', claim: 'values', folder: 'a/b' };

beforeAll(async () => {
  server = await startObjectStore();
}, 600_000);

afterAll(async () => {
  rmSync(mountPath, { recursive: true });
  await server.stop();
});

function placeOf(run: string, content: Buffer): ValueLocation {
  return { run, digest: createHash('sha256').update(content).digest('hex') };
}

function addressOf(changed: Partial<ObjectStoreAddress> = {}): ObjectStoreAddress {
  const parsed = parseValueAddress(server.keys, undefined);
  if (!parsed.ok || parsed.value === undefined || 'claim' in parsed.value)
    throw new Error('the keys of the test are wrong');
  return { ...parsed.value, ...changed };
}

const stores: readonly (readonly [string, () => ValueStore])[] = [
  ['in memory', () => new MemoryValueStore()],
  ["of S3's protocol", () => new S3ValueStore({ address: addressOf() })],
  ['on a volume', () => new VolumeValueStore({ address: volume, mountPath })],
];

describe.each(stores)('a store for large task arguments and results (%s)', (_kind, open) => {
  test('returns a stored value byte for byte, and nothing for a missing one', async () => {
    const store = open();
    const content = Buffer.from(`{"größe": "${'x'.repeat(6 * 1024 ** 2)}"}`);
    const place = placeOf('run-1', content);
    expect(await store.get(place)).toBeUndefined();
    await store.put(place, content);
    await store.put(place, content);
    expect((await store.get(place, content.length))?.equals(content)).toBe(true);
    expect(await store.get({ ...place, run: 'run-2' })).toBeUndefined();
  });

  test('removes the values of one run and of no other', async () => {
    const store = open();
    const contents = ['"a"', '"b"', '"c"'].map((text) => Buffer.from(text));
    for (const content of contents)
      for (const run of ['run-3', 'run-33']) await store.put(placeOf(run, content), content);
    await store.removeRun('run-3');
    await store.removeRun('run-3');
    for (const content of contents) {
      expect(await store.get(placeOf('run-3', content))).toBeUndefined();
      expect(await store.get(placeOf('run-33', content))).toEqual(content);
    }
  });
});

test('the S3 store for large task results uses the new credentials after its account is changed', async () => {
  let account = { accessKey: 'nobody', secretKey: 'wrong' };
  const store = new S3ValueStore({ address: addressOf(account), accountNow: () => account });
  const content = Buffer.from('1');
  await expect(store.put(placeOf('run-5', content), content)).rejects.toThrow(/InvalidAccessKeyId/);
  account = { accessKey: server.accessKey, secretKey: server.secretKey };
  await store.put(placeOf('run-5', content), content);
});

test('the stores for large task results reject a run id that is a path, such as `../other`', async () => {
  const [, ...others] = stores.map(([, open]) => open());
  for (const store of others)
    await expect(store.put({ run: '../other', digest: 'a' }, Buffer.from('1'))).rejects.toThrow(/has no valid run id/);
});

test('a large task result that is stored on a volume gets its file name only when complete, and every user can delete it', async () => {
  const store = new VolumeValueStore({ address: volume, mountPath });
  const content = Buffer.from('"a"');
  await Promise.all([1, 2, 3].map(() => store.put(placeOf('run-4', content), content)));
  const folder = join(mountPath, 'a', 'b', 'run-4');
  expect(readdirSync(folder)).toEqual([placeOf('run-4', content).digest]);
  expect(statSync(folder).mode & 0o777).toBe(0o777);
});

test('a volume for large task results that is not mounted gives an error, instead of being written to or reporting a missing value', async () => {
  const store = new VolumeValueStore({ address: volume, mountPath: join(mountPath, 'nowhere') });
  const place = placeOf('run', Buffer.from('1'));
  for (const call of [() => store.put(place, Buffer.from('1')), () => store.get(place), () => store.removeRun('run')])
    await expect(call()).rejects.toThrow(/PersistentVolumeClaim values is not mounted: .*nowhere/);
});

test('an error from the S3 store names the connection setting to fix, and reveals no secret', async () => {
  const place = placeOf('run', Buffer.from('1'));
  const cases: readonly (readonly [Partial<ObjectStoreAddress>, RegExp])[] = [
    [{ bucket: 'no-such-bucket' }, /NoSuchBucket: create the bucket/],
    [{ accessKey: 'nobody' }, /InvalidAccessKeyId: check the key valuesAccessKey/],
    [{ secretKey: 'wrong-secret' }, /SignatureDoesNotMatch: check the key valuesSecretKey/],
  ];
  for (const [changed, message] of cases) {
    const error: unknown = await new S3ValueStore({ address: addressOf(changed) })
      .put(place, Buffer.from('1'))
      .catch((caught: unknown) => caught);
    expect(error).toBeInstanceOf(ValueStoreFailure);
    expect(error).toMatchObject({ isRefusal: true, message: expect.stringMatching(message) as string });
    expect((error as Error).message).not.toContain('wrong-secret');
  }
});

test('the operator refuses an S3 address such as loopback unless `connections.allowedHosts` allows it', async () => {
  const guarded = new S3ValueStore({ address: addressOf({ isGuarded: true }) });
  await expect(guarded.removeRun('run')).rejects.toThrow(/connections\.allowedHosts/);
});
