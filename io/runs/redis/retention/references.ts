// To save memory, an ended run that can still be retried keeps references to its tasks' stored results instead of
// copies (`reference.lua`). This file reads through those references, and releases them when the run is retried or
// deleted.
import type { Redis } from 'ioredis';
import { readRunTextsLua, releaseReferencesLua } from '../../../brokers/lua-scripts.ts';
import { redisScript } from '../../../redis/redis-script.ts';
import type { RunKeys } from '../../run-keys.ts';

const scripts = { release: redisScript(releaseReferencesLua), read: redisScript(readRunTextsLua) };

export interface CompactedRun {
  readonly client: Redis;
  readonly keys: RunKeys;
  readonly uid: string;
}

/** Deletes all references of a run, and restores the original expiry of their results. */
export async function releaseReferences(run: CompactedRun, texts: 'Restore' | 'Discard'): Promise<void> {
  let cursor: string | null = '0';
  while (cursor !== null) {
    const args = [cursor, texts === 'Restore' ? '1' : ''];
    cursor = (await scripts.release.run(run.client, keysOf(run), args)) as string | null;
  }
}

/** The texts of these fields, whether the run retains a copy or a reference. */
export function readTextsResolvingReferences(run: CompactedRun, fields: readonly string[]): Promise<(string | null)[]> {
  return scripts.read.run(run.client, keysOf(run), fields) as Promise<(string | null)[]>;
}

function keysOf({ keys, uid }: CompactedRun): readonly string[] {
  return [keys.head(uid), keys.kept(uid), keys.references(uid)];
}
