// Keeps compiled modules in the temporary folder, so that only the first thread or process of a worker compiles them.
// A source file has one entry, which expires after a week. Without a usable folder every thread compiles.
// An image may bring a second cache, which its build has filled (docs/design/packaging.md).
import { hash, randomUUID } from 'node:crypto';
import {
  existsSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { packageFolderOf } from './project-config.ts';

const MAX_AGE_MS = 7 * 24 * 3_600_000;
/** This file in an image's cache says that Node cannot load the project by itself. */
const COMPILER_MARK = 'compile-all';

let opened: { readonly folder: string | undefined } | undefined;
let isSwept = false;
let imageCache: string | undefined;

function imageCacheOf(files: readonly string[]): string {
  const folder = dirname(files[0] ?? '');
  const name = hash('sha256', files.join(':')).slice(0, 16);
  return join(packageFolderOf(folder) ?? folder, 'node_modules/.cache/arpeggio', name);
}

/** Uses what the image's build has compiled for these task modules. Returns whether it had to compile all of them. */
export function readImageCache(files: readonly string[]): boolean {
  const folder = imageCacheOf(files);
  imageCache = existsSync(folder) ? folder : undefined;
  return existsSync(join(folder, COMPILER_MARK));
}

/** Writes to a new cache in the image from now on. */
export function fillImageCache(files: readonly string[], compilesAll: boolean): void {
  const folder = imageCacheOf(files);
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  if (compilesAll) writeFileSync(join(folder, COMPILER_MARK), '');
  opened = { folder };
}

/** Returns what `compile` returned for the same `inputs`, or calls it. */
export function cached(file: string, inputs: string, compile: () => string): string {
  const { folder } = (opened ??= { folder: orUndefined(openFolder) });
  const name = hash('sha256', file);
  const digest = hash('sha256', inputs);
  for (const cache of [imageCache, folder].filter((each) => each !== undefined)) {
    const stored = orUndefined(() => readFileSync(join(cache, name), 'utf8'));
    if (stored?.startsWith(digest) === true) return stored.slice(digest.length);
  }
  const text = compile();
  if (folder === undefined) return text;
  orUndefined(() => {
    const draft = join(folder, randomUUID());
    writeFileSync(draft, digest + text);
    renameSync(draft, join(folder, name));
    if (!isSwept) removeExpired(folder);
  });
  return text;
}

/** The entries are run as code, so nobody else may be able to write them. */
function openFolder(): string | undefined {
  const uid = process.getuid?.();
  const folder = join(tmpdir(), `arpeggio-compiled-${uid ?? 'modules'}`);
  mkdirSync(folder, { recursive: true, mode: 0o700 });
  const found = lstatSync(folder);
  return found.isDirectory() && found.uid === (uid ?? found.uid) ? folder : undefined;
}

function removeExpired(folder: string): void {
  isSwept = true;
  for (const path of readdirSync(folder).map((name) => join(folder, name)))
    if (lstatSync(path).mtimeMs < Date.now() - MAX_AGE_MS) rmSync(path, { force: true });
}

function orUndefined<T>(action: () => T): T | undefined {
  try {
    return action();
  } catch {
    return undefined;
  }
}
