import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { familyOf, keyFamilies } from '#core/connection/redis-keys/key-families.ts';
import { ROOT } from '../../../scripts/command.ts';

// `test/integration/connections/redis-keys.test.ts` sees only the keys of the work that it runs. This finds those of rare paths too.
test('every `arp:` Redis key prefix in the source code is listed in the table that documents the Redis keys', () => {
  const kindsIn = (text: string): string[] => text.match(/(?<![\w-])arp:[a-z][a-z-]*/g) ?? [];
  const families = Object.values(keyFamilies).flat();
  // The last two are the prefix of a virtual host and a member of a sorted set.
  const known = new Set([...families.flatMap(({ keys }) => keys.flatMap(kindsIn)), 'arp:amqp', 'arp:reported']);
  const sources = globSync('{core,io,operator,data-api,worker-image,sdk,python}/**/*.{ts,lua,py}', { cwd: ROOT });
  const unknown = sources.flatMap((path) =>
    kindsIn(readFileSync(join(ROOT, path), 'utf8')).flatMap((kind) => (known.has(kind) ? [] : `${kind} in ${path}`)),
  );
  expect(sources.length).toBeGreaterThan(1_000);
  expect(unknown, 'add these to core/connection/redis-keys/').toEqual([]);
});

test.each([
  ['arp:amqp:%2F:arp:call:1.0#ab', 'arp:call:<call>'],
  ['arp:eta:revoked', 'arp:eta:revoked'],
  ['arp:eta:due:mail', 'arp:eta:*'],
  ['mail\u0006\u00163', '<queue>'],
  ['mails', undefined],
  ['arp:r:1:z', undefined],
])('a Redis key is matched to its pattern in the table that documents the Redis keys (%j: %s)', (key, first) => {
  expect(familyOf(key, ['mail'])?.keys[0]).toBe(first);
});
