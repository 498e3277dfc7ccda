import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { homedir, hostname, tmpdir } from 'node:os';
import { join } from 'node:path';
import { dump, loadAll } from 'js-yaml';
import { REPOSITORY } from '../../tools/cluster/folders.ts';
import { laterCheckpoint } from './later-checkpoint.ts';
import { laterPeriod } from './later-periods.ts';
import { laterTimes } from './later-times.ts';
import type { RedisCommand } from './redis-text.ts';

/** How long before the test the state seems to be recorded: for that time the runs had neither operator nor worker. */
const awayMs = 10_000;

export interface StoredObject {
  readonly apiVersion: string;
  readonly kind: string;
  readonly metadata: { readonly name: string; readonly namespace?: string; readonly uid?: string };
  readonly status?: { readonly checkpoint?: string };
}

/** What a released commit left in Redis and in the cluster. */
export interface ReleasedState {
  readonly commands: readonly RedisCommand[];
  readonly objects: readonly StoredObject[];
}

/** All times are moved, so that the state seems to be recorded `awayMs` ago. */
export interface Recording extends ReleasedState {
  /** Another file of the recording, with its times moved too. */
  readonly read: (name: string) => string;
}

/** `folder` is below test/released. Times move by a multiple of `stepSeconds`, so the time away may be that much longer. */
export function readRecording(folder: string, stepSeconds = 1): Recording {
  const readFile = (name: string): string => readFileSync(join(import.meta.dirname, folder, name), 'utf8');
  const recordedAtMs = Date.parse(/^# As they stood at (\S+)/.exec(readFile('objects.yaml'))?.[1] ?? '');
  const laterSeconds = Math.floor((Date.now() - awayMs - recordedAtMs) / 1_000 / stepSeconds) * stepSeconds;
  const later = laterTimes(recordedAtMs, laterSeconds);
  const read = (name: string): string => later(readFile(name));
  const lines = readFile('redis.jsonl').trimEnd().split('\n');
  const commands = lines.map((line) =>
    (JSON.parse(line) as RedisCommand).map((word) => laterPeriod(later(word), laterSeconds)),
  );
  const objects = (loadAll(read('objects.yaml')) as (StoredObject | null)[]).filter((object) => object !== null);
  return { commands, objects: objects.map((object) => withLaterCheckpoint(object, laterSeconds * 1_000)), read };
}

function withLaterCheckpoint(object: StoredObject, laterMs: number): StoredObject {
  const { status, metadata } = object;
  if (status?.checkpoint === undefined) return object;
  const checkpoint = laterCheckpoint(status.checkpoint, metadata.uid ?? '', laterMs);
  return { ...object, status: { ...status, checkpoint } };
}

export function jsonFile(value: object): string {
  return `${JSON.stringify(value, undefined, 1)}\n`;
}

/** Writes the state and further `files`. `checkout` is the folder in which the released programs ran. */
export function writeRecording(
  { folder, checkout }: { readonly folder: string; readonly checkout: string },
  { commands, objects }: ReleasedState,
  files: Readonly<Record<string, string>> = {},
): void {
  const documents = objects.map((object) => dump(object, { lineWidth: -1, noRefs: true }));
  const all = {
    'redis.jsonl': commands.map((command) => `${JSON.stringify(command)}\n`).join(''),
    'objects.yaml': [`# As they stood at ${new Date().toISOString()}\n`, ...documents].join('---\n'),
    ...files,
  };
  // Tracebacks name the folders of the recording machine, and messages name their sender's host.
  const builds = new RegExp(`${tmpdir()}/arpeggio-builds-\\w{6}`, 'g');
  const packages = new RegExp(`${homedir()}/[\\w./-]+/site-packages`, 'g');
  const anywhere = (text: string): string =>
    [checkout, REPOSITORY, builds, packages]
      .reduce<string>((rest, path) => rest.replaceAll(path, '/app'), text)
      .replaceAll(`@${hostname()}`, '@client');
  mkdirSync(join(import.meta.dirname, folder), { recursive: true });
  for (const [name, recorded] of Object.entries(all)) {
    const text = anywhere(recorded);
    // A path with a variable of Kubernetes, such as `$(ARPEGGIO_POD_UID)`, is that of a pod.
    const [left] = new RegExp(`(${homedir()}|${tmpdir()})/(?![\\w-]*\\$\\().{0,100}`).exec(text) ?? [];
    if (left !== undefined) throw new Error(`${folder}/${name} would name a file of this machine: ${left}`);
    writeFileSync(join(import.meta.dirname, folder, name), text);
  }
}
