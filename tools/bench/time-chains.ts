// Sends many short chains and waits for their results. The benchmark uses this one loop for both Arpeggio and BullMQ,
// so that their times are comparable.
import { setTimeout as sleep } from 'node:timers/promises';
import type { BenchOptions } from './bench-options.ts';
import { forEachConcurrently } from './for-each-concurrently.ts';
import { rowTimeoutMs } from './size.ts';

const POLL_INTERVAL_MS = 5;

/** A client that sends chains of three tasks. With `fails`, the second task throws. */
export interface ChainClient {
  /** Resolves to the id of the chain's result. */
  send(fails: boolean): Promise<string>;
  /** Reads the result once. Undefined while the chain has not ended. */
  hasFailed(id: string): Promise<boolean | undefined>;
}

export interface ChainWorkload {
  readonly count: number;
  readonly doesTenthFail?: boolean;
}

/** Seconds from sending the first chain until all results have been read. */
export async function timeChains(client: ChainClient, chains: ChainWorkload, options: BenchOptions): Promise<number> {
  const failing = Array.from({ length: chains.count }, (_, at) => chains.doesTenthFail === true && at % 10 === 0);
  const sent: { readonly id: string; readonly fails: boolean }[] = [];
  const startedMs = performance.now();
  const read = async ({ id, fails }: (typeof sent)[number]): Promise<void> => {
    let hasFailed: boolean | undefined;
    while ((hasFailed = await client.hasFailed(id)) === undefined) {
      if (performance.now() - startedMs > rowTimeoutMs(options)) throw new Error(`the chain ${id} has not ended`);
      await sleep(POLL_INTERVAL_MS);
    }
    if (hasFailed !== fails) throw new Error(`the chain ${id} has ${hasFailed ? 'failed' : 'not failed'}`);
  };
  await forEachConcurrently(failing, async (fails) => sent.push({ id: await client.send(fails), fails }));
  // Wait for the last chain first. Polling for many results that do not exist yet would take CPU time from the side
  // that is measured.
  await forEachConcurrently(sent.splice(-1), read);
  await forEachConcurrently(sent, read);
  return (performance.now() - startedMs) / 1000;
}
