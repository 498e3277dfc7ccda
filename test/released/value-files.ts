import { isUtf8 } from 'node:buffer';
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { AwsClient } from 'aws4fetch';
import type { ObjectStore } from '../support/servers/object-store.ts';

/** Contents by their path. One that is not valid UTF-8 is in base64, from format 11 on. */
export type Files = Readonly<Record<string, string | { readonly base64: string }>>;

/** The large values in both places. They are read and written without Arpeggio's own stores, which may change. */
export interface ValueFiles {
  readonly bucket: Readonly<Record<string, string>>;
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
  const contentOf = (bytes: Buffer) => (isUtf8(bytes) ? bytes.toString() : { base64: bytes.toString('base64') });
  return Object.fromEntries(paths.map((path) => [relative(volume, path), contentOf(readFileSync(path))]));
}

export async function writeValues({ objects, volume }: Places, files: ValueFiles): Promise<void> {
  for (const [key, body] of Object.entries(files.bucket)) await askStore(objects, key, { method: 'PUT', body });
  writeVolume(volume, files.volume);
}

export function writeVolume(volume: string, files: Files): void {
  for (const [path, content] of Object.entries(files)) {
    mkdirSync(dirname(join(volume, path)), { recursive: true });
    writeFileSync(join(volume, path), typeof content === 'string' ? content : Buffer.from(content.base64, 'base64'));
  }
}
