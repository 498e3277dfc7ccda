// Parses and validates the keys of a connection Secret that configure Redis Sentinel.
import { fail, ok, type Result } from '#core/base/result.ts';
import type { SentinelSettings } from './sentinels.ts';

/** The keys of a connection Secret that `sentinel://` URLs need, with their descriptions for users. */
export const sentinelKeys = {
  masterName:
    "For sentinel:// URLs: the name of the master that the Sentinels monitor; Celery's master_name, such as " +
    'mymaster.',
  resultMasterName: 'Optional master name for the URL in the key `results`, if it differs from masterName.',
  sentinelUsername: 'Optional user name of the Sentinels, if they use ACL users.',
  sentinelPassword:
    "Optional password of the Sentinels, if they require one; Celery's sentinel_kwargs. The password in the " +
    'URLs is that of the Redis servers.',
  sentinelTls:
    'Optional, for sentinel:// URLs: write `all` if both the Sentinels and the Redis servers use TLS, or ' +
    '`servers` if only the Redis servers do.',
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
    return fail([
      presentKey,
      'applies only to sentinel:// URLs, but the Secret has none; use such a URL, or delete the key',
    ]);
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
      return [key, 'is not a valid Sentinel master name; use only letters, digits and . - _, such as mymaster'];
    }
  }
  for (const key of ['sentinelUsername', 'sentinelPassword']) {
    if (!/^[^\r\n]+$/.test(data[key] ?? 'x')) {
      return [
        key,
        'is empty or has a line feed; write the value with echo -n, or delete the key if the Sentinels do not ' +
          'need it',
      ];
    }
  }
  if (/^(all|servers)$/.test((data['sentinelTls'] ?? 'all').trim())) return undefined;
  return ['sentinelTls', 'must be "all" or "servers"; delete the key if the servers do not use TLS'];
}
