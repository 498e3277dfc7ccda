// Writes reproducible tar archives, for image layers and release files.
import { createReadStream, readdirSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { promisify } from 'node:util';
import { gzip } from 'node:zlib';
import { pack } from 'tar-stream';

/** A name in an archive, and the local file or folder to store under it. Without `from` it is an empty folder. */
export type TarEntry = { readonly name: string; readonly from?: string; readonly isProgram?: boolean };

/** The archive is the same on every machine: everything is owned by root, dated 1970 and readable by everybody. */
export function tarOf(entries: readonly TarEntry[]): Readable {
  const archive = pack();
  const add = async ({ name, from, isProgram }: TarEntry): Promise<void> => {
    const mtime = new Date(0);
    if (from !== undefined && statSync(from).isFile()) {
      const sink = archive.entry({ name, mtime, size: statSync(from).size, mode: isProgram === true ? 0o755 : 0o644 });
      for await (const chunk of createReadStream(from, { highWaterMark: 1 << 20 })) sink.write(chunk);
      await new Promise<void>((resolve) => sink.once('close', resolve).end(undefined));
      return;
    }
    archive.entry({ name: `${name}/`, mtime, type: 'directory', mode: 0o755 });
    if (from === undefined) return;
    for (const each of readdirSync(from).toSorted()) await add({ name: `${name}/${each}`, from: join(from, each) });
  };
  const addAll = async (): Promise<void> => {
    for (const entry of entries) await add(entry);
    archive.finalize();
  };
  addAll().catch((error: unknown) => archive.destroy(error as Error));
  return Readable.from(archive);
}

/** Compresses off the main thread. */
export async function gzipped(content: Buffer): Promise<Buffer> {
  const packed = await promisify(gzip)(content, { chunkSize: 1 << 20 });
  // This header byte names the operating system. 255 means unknown, so the output is the same everywhere.
  packed[9] = 255;
  return packed;
}

/** Writes an archive, gzipped if its name ends with `gz`. */
export async function writeTar(path: string, entries: readonly TarEntry[]): Promise<void> {
  const content = await buffer(tarOf(entries));
  writeFileSync(path, path.endsWith('gz') ? await gzipped(content) : content);
}
