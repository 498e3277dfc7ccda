import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { AwsClient } from 'aws4fetch';
import type { ObjectStore } from '../support/servers/object-store.ts';

/** Texts by their path. */
export type Files = Readonly<Record<string, string>>;

/** The large values in both places. They are read and written without Arpeggio's own stores, which may change. */
export interface ValueFiles {
  readonly bucket: Files;
  readonly volume: Files;
}

interface Places {
  readonly objects: ObjectStore;
  /** The folder that stands for the volume. */
  readonly volume: string;
}

async function askStore(store: ObjectStore, path: string, request: RequestInit = {}): Promise<string> {
  const client = new AwsClient({ accessKeyId: store.accessKey, secretAccessKey: store.secretKey, service: 's3' });
  const answer = await client.fetch(`${store.endpoint}/${store.bucket}/${path}`, request);
  if (!answer.ok) throw new Error(`the object store refuses ${path}: ${await answer.text()}`);
  return answer.text();
}

export async function readValues({ objects, volume }: Places): Promise<ValueFiles> {
  const keys = [...(await askStore(objects, '?list-type=2')).matchAll(/<Key>(.*?)<\/Key>/g)].map(([, key = '']) => key);
  const stored = await Promise.all(keys.map(async (key) => [key, await askStore(objects, key)] as const));
  return { bucket: Object.fromEntries(stored), volume: readVolume(volume) };
}

export function readVolume(volume: string): Files {
  const files = readdirSync(volume, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile());
  const paths = files.map(({ parentPath, name }) => join(parentPath, name));
  return Object.fromEntries(paths.map((path) => [relative(volume, path), readFileSync(path, 'utf8')]));
}

export async function writeValues({ objects, volume }: Places, files: ValueFiles): Promise<void> {
  for (const [key, body] of Object.entries(files.bucket)) await askStore(objects, key, { method: 'PUT', body });
  writeVolume(volume, files.volume);
}

export function writeVolume(volume: string, files: Files): void {
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(volume, path)), { recursive: true });
    writeFileSync(join(volume, path), text);
  }
}
