import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parseConfig } from '#worker/config.ts';

test('a draining worker reads changed credentials for the object store from its mounted Secret', () => {
  const folder = mkdtempSync(join(tmpdir(), 'arpeggio-connection-'));
  const write = (data: Readonly<Record<string, string>>): void => {
    for (const [key, value] of Object.entries(data)) writeFileSync(join(folder, key), value);
  };
  write({
    broker: 'redis://r',
    results: 'redis://r',
    values: 's3://bucket',
    valuesAccessKey: 'a',
    valuesSecretKey: 'b',
  });
  const config = parseConfig({ ARPEGGIO_CONNECTION_DIR: folder, ARPEGGIO_QUEUES: 'celery' });
  expect(config.valuesAccount()).toEqual({ accessKey: 'a', secretKey: 'b' });
  write({ valuesAccessKey: 'c\n', valuesSecretKey: 'd\n' });
  expect(config.valuesAccount()).toEqual({ accessKey: 'c', secretKey: 'd' });
  rmSync(folder, { recursive: true });
  expect(config.valuesAccount()).toBeUndefined();
});
