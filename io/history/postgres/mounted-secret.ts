// Builds the PostgreSQL URL of the run history from its mounted Secret. The files are read for each new connection, so
// a rotated password or CA certificate needs no restart.
import { existsSync, readFileSync } from 'node:fs';

/** Where the keys `url` and `ca.crt` of the history's Secret are mounted. The files need not exist. */
export interface SecretFiles {
  readonly historyUrlFile?: string | undefined;
  readonly historyCaFile?: string | undefined;
}

/** Returns the URL for a new connection. Falls back to `initialUrl` if the Secret has no valid URL. */
export function currentPostgresUrl(initialUrl: string, { historyUrlFile, historyCaFile }: SecretFiles): string {
  const url = readUrlFile(historyUrlFile) ?? initialUrl;
  const parsed = URL.parse(url);
  if (parsed === null || historyCaFile === undefined || !existsSync(historyCaFile)) return url;
  parsed.searchParams.set('sslrootcert', historyCaFile);
  // By default the client checks the host name even with verify-ca, and the certificates of Cloud SQL do not contain
  // it.
  if (parsed.searchParams.get('sslmode') === 'verify-ca') parsed.searchParams.set('uselibpqcompat', 'true');
  return parsed.href;
}

export function isPostgresUrl(text: string): boolean {
  return /^postgres(ql)?:$/.test(URL.parse(text)?.protocol ?? '');
}

function readUrlFile(file: string | undefined): string | undefined {
  try {
    const text = file === undefined ? '' : readFileSync(file, 'utf8').trim();
    return isPostgresUrl(text) ? text : undefined;
  } catch {
    // The Secret is gone, or the kubelet is replacing its files.
    return undefined;
  }
}
