import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { homedir, tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, expect, test, vi } from 'vitest';
import { provideWritableHome } from '#worker/writable-home.ts';

const top = mkdtempSync(join(tmpdir(), 'arpeggio-home-'));
afterAll(() => rmSync(top, { recursive: true }));
afterEach(() => vi.unstubAllEnvs());

test.each([
  { what: 'is writable stays', home: top, becomes: top },
  { what: 'can be created is created', home: join(top, 'a/b'), becomes: join(top, 'a/b') },
  { what: 'cannot be written becomes the temporary folder', home: '/dev/null/home', becomes: join(top, 'tmp') },
])('a worker always gets a writable home directory: a HOME that $what', ({ home, becomes }) => {
  vi.stubEnv('TMPDIR', join(top, 'tmp'));
  vi.stubEnv('HOME', home);
  provideWritableHome();
  expect([homedir(), existsSync(becomes)]).toEqual([becomes, true]);
});
