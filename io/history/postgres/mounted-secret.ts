// Builds the PostgreSQL URL of the run history from its mounted Secret. The files are read for each query, so another
// database, password or CA certificate needs no restart.
import { existsSync, readFileSync } from 'node:fs';

/** Where the keys `url` and `ca.crt` of the history's Secret are mounted. The files need not exist. */
export interface SecretFiles {
  readonly historyUrlFile?: string | undefined;
  readonly historyCaFile?: string | undefined;
}

/** Undefined if the Secret is gone or has no URL, and while the kubelet replaces its files. */
export function readMountedUrl({ historyUrlFile: file }: SecretFiles): string | undefined {
  try {
    return file === undefined ? undefined : readFileSync(file, 'utf8').trim() || undefined;
  } catch {
    return undefined;
  }
}

/** Converts a URL of libpq to one for the client. Throws with a message that omits the URL, which has a password. */
export function connectionStringOf(url: string, { historyCaFile }: SecretFiles): string {
  const parsed = parseUrl(url);
  const { searchParams: settings } = parsed;
  // The client would read a file of that name. Without one, it trusts the public authorities, as libpq does here.
  if (settings.get('sslrootcert') === 'system') {
    settings.delete('sslrootcert');
    settings.set('sslmode', 'verify-full');
  }
  if (historyCaFile === undefined || !existsSync(historyCaFile)) return parsed.href;
  settings.set('sslrootcert', historyCaFile);
  // By default the client checks the host name even with verify-ca, and the certificates of Cloud SQL do not contain
  // it.
  if (settings.get('sslmode') === 'verify-ca') settings.set('uselibpqcompat', 'true');
  return parsed.href;
}

function parseUrl(url: string): URL {
  if (url === '')
    throw new Error(
      'the Secret named by history.postgresSecret in the Helm chart is missing or has no key url; create it',
    );
  const parsed = URL.parse(url);
  const hosts = parsed?.searchParams.get('host') ?? /^postgres(?:ql)?:\/\/(?:[^/]*@)?([^/?@]*)[^@]*$/.exec(url)?.[1];
  if (hosts?.includes(',') === true)
    throw new Error(
      'the URL of PostgreSQL lists several hosts, but only one is allowed; name a Service or a proxy that always ' +
        'leads to the primary',
    );
  if (parsed !== null && /^postgres(ql)?:$/.test(parsed.protocol)) return parsed;
  throw new Error(
    'ARPEGGIO_HISTORY_POSTGRES must be a URL such as postgres://user:password@host/database?sslmode=verify-full; ' +
      'in the password, write %23 for # and %2F for /',
  );
}
