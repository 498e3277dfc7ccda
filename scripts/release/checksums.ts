// Writes and verifies the SHA-256 checksums of a release's files.
import { createHash } from 'node:crypto';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

/** The checksum file, in the format of `sha256sum`. It is written last, and lists all other files of the release. */
export const CHECKSUMS = 'SHA256SUMS';
export const SIGNATURE = `${CHECKSUMS}.sigstore.json`;

export function checksumOf(path: string): string {
  return createHash('sha256').update(readFileSync(path)).digest('hex');
}

export function writeChecksums(folder: string, names: readonly string[]): void {
  const lines = names.toSorted().map((name) => `${checksumOf(join(folder, name))}  ${name}\n`);
  writeFileSync(join(folder, CHECKSUMS), lines.join(''));
}

/** Verifies the checksums, and returns the names of the files. Throws if one is missing or has changed. */
export function verifyChecksums(folder: string): readonly string[] {
  const list = join(folder, CHECKSUMS);
  if (!existsSync(list)) throw new Error(`${list} is missing; run "npm run release" first`);
  return readFileSync(list, 'utf8')
    .trim()
    .split('\n')
    .map((line) => {
      const [checksum, name = ''] = line.split('  ');
      const path = join(folder, name);
      if (existsSync(path) && checksumOf(path) === checksum) return name;
      throw new Error(`${path} is missing or differs from ${CHECKSUMS}; run "npm run release" again`);
    });
}
