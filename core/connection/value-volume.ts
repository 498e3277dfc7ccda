// Parses a `volume://` URL, which makes a PersistentVolumeClaim the value store of a connection, and explains the file
// system errors that workers can get from it.
import { fail, ok, type Result } from '#core/base/result.ts';

/** A PersistentVolumeClaim for large values, in the namespace of the connection. Worker pods mount it. */
export interface ValueVolume {
  /** Identifies the store in references: `volume://claim/folder`. */
  readonly url: string;
  readonly claim: string;
  /** The folder within the volume, with no leading or trailing slash. May be empty. */
  readonly folder: string;
}

/** Where worker pods find the volume. No volume of a WorkerPool may be mounted here. */
export const valueVolumePath = '/etc/arpeggio/values';

const shape = /^volume:\/\/([a-z0-9](?:[-a-z0-9.]{0,251}[a-z0-9])?)((?:\/[A-Za-z0-9_.-]+){0,8})\/?$/i;

/** Returns undefined if the URL has another scheme. */
export function parseValueVolume(text: string): Result<ValueVolume, string> | undefined {
  if (!/^volume:/i.test(text)) return undefined;
  const [, claim = '', path = ''] = shape.exec(text) ?? [];
  const isFolder = path.length <= 256 && path.split('/').every((part) => !/^\.\.?$/.test(part));
  if (claim === '' || claim !== claim.toLowerCase() || !isFolder)
    return fail('is not a valid PersistentVolumeClaim URL; write volume://CLAIM or volume://CLAIM/FOLDER');
  return ok({ url: `volume://${claim}${path}`, claim, folder: path.slice(1) });
}

const full = { says: 'is full: expand it, or delete finished Workflows', isRefusal: false };
const denied = {
  says: 'is not accessible to this worker: give the group 65532 write permission on its root directory',
  isRefusal: true,
};

/** For each errno code: the message, and whether the error is permanent until a person intervenes (`isRefusal`). */
export const volumeErrorAdvice: Readonly<Record<string, { readonly says: string; readonly isRefusal: boolean }>> = {
  ENOSPC: full,
  EDQUOT: full,
  EACCES: denied,
  EPERM: denied,
  EROFS: { says: 'is read-only: make it writable for the workers', isRefusal: true },
  ENOENT: { says: 'is not mounted: only the pods of WorkerPools mount it', isRefusal: true },
};
