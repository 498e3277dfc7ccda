import { mkdirSync, mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { brotliCompressSync, brotliDecompressSync, constants } from 'node:zlib';

export type Program = 'worker' | 'operator' | 'client';

/** Texts by their path. */
export type Archive = Readonly<Record<string, string>>;

const archivePath = (commit: string, program: Program): string =>
  join(import.meta.dirname, commit, `${program}.json.br`);

export function writeArchive(commit: string, program: Program, archive: Archive): void {
  const params = { [constants.BROTLI_PARAM_LGWIN]: constants.BROTLI_MAX_WINDOW_BITS };
  mkdirSync(join(import.meta.dirname, commit), { recursive: true });
  writeFileSync(archivePath(commit, program), brotliCompressSync(JSON.stringify(archive), { params }));
}

/** A released program, in a separate folder. */
export interface UnpackedProgram {
  readonly folder: string;
  /** What the image of a worker or an operator starts. */
  readonly main: string;
  remove(): void;
}

export function unpackProgram(commit: string, program: Program): UnpackedProgram {
  const folder = mkdtempSync(join(realpathSync(tmpdir()), `arpeggio-${program}-${commit}-`));
  const archive = JSON.parse(brotliDecompressSync(readFileSync(archivePath(commit, program))).toString()) as Archive;
  for (const [path, text] of Object.entries(archive)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
  return { folder, main: join(folder, 'main.mjs'), remove: () => rmSync(folder, { recursive: true, force: true }) };
}
