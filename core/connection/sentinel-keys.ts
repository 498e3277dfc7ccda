// Parses and validates the keys of a connection Secret that configure Redis Sentinel.
import { fail, ok, type Result } from '#core/base/result.ts';
import type { SentinelSettings } from './sentinels.ts';

/** The keys of a connection Secret that `sentinel://` URLs need, with their descriptions for users. */
export const sentinelKeys = {
  masterName:
    "For sentinel:// URLs: the name under which the Sentinels watch the server; Celery's master_name, such as mymaster.",
  resultMasterName: 'Optional: the name for the key results, if it is another.',
  sentinelUsername: 'Optional user name of the Sentinels, if they have accounts.',
  sentinelPassword:
    "Optional password of the Sentinels, if they ask for one; Celery's sentinel_kwargs. The URLs have that of the servers.",
  sentinelTls:
    'Optional, for sentinel:// URLs: all if Sentinels and servers speak TLS, servers if only the servers do.',
} as const;

type Data = Readonly<Record<string, string | undefined>>;
type Refusal = readonly [key: string, error: string];

/** Returns the Sentinel settings for the broker and for the results. An error names the key and says how to fix it. */
export function parseSentinelKeys(
  data: Data,
): Result<{ readonly broker: SentinelSettings; readonly results: SentinelSettings }, Refusal> {
  const presentKey = Object.keys(sentinelKeys).find((key) => data[key] !== undefined);
  if (presentKey === undefined) return ok({ broker: {}, results: {} });
  if (!Object.values(data).some((value) => /^\s*sentinel:/i.test(value ?? ''))) {
    return fail([presentKey, 'is for sentinel:// URLs, and no URL is one; write such a URL, or delete the key']);
  }
  const refusal = validateKeys(data);
  if (refusal !== undefined) return fail(refusal);
  const { sentinelUsername: username, sentinelPassword: password, sentinelTls: tls } = data;
  const shared = {
    ...(username === undefined ? {} : { username }),
    ...(password === undefined ? {} : { password }),
    ...(tls === undefined ? {} : { tls: tls.trim() as 'all' | 'servers' }),
  };
  const of = (name: string | undefined): SentinelSettings =>
    name === undefined ? shared : { ...shared, master: name.trim() };
  return ok({ broker: of(data['masterName']), results: of(data['resultMasterName'] ?? data['masterName']) });
}

function validateKeys(data: Data): Refusal | undefined {
  for (const key of ['masterName', 'resultMasterName']) {
    // Sentinel accepts no other characters in a master name.
    if (!/^[\w.-]+$/.test((data[key] ?? 'x').trim())) {
      return [key, 'is no name that a Sentinel knows; it has letters, digits and . - _, such as mymaster'];
    }
  }
  for (const key of ['sentinelUsername', 'sentinelPassword']) {
    if (!/^[^\r\n]+$/.test(data[key] ?? 'x')) {
      return [key, 'is empty or has a line feed; delete the key if the Sentinels need none, and write it with echo -n'];
    }
  }
  if (/^(all|servers)$/.test((data['sentinelTls'] ?? 'all').trim())) return undefined;
  return ['sentinelTls', 'is neither all nor servers; delete the key if the servers speak no TLS'];
}
