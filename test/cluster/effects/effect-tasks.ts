import { readFileSync } from 'node:fs';
import { connect } from 'node:net';
import { hostname } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';
import { current, task } from 'arpeggio';

/** Which list of Redis the effects of a run go to, and what this one is called. */
type Mark = { readonly run: string; readonly step: string; readonly holdMs?: number };

const LONG_MS = 600_000;
const AWAY_MS = 120_000;
const BLOCK_BYTES = 16 * 1024 * 1024;
const MOST_BLOCKS = 38;

/** Leaves its mark, once for each time it is called, and returns its own name. */
export async function mark(...args: unknown[]): Promise<string> {
  const { run, step, holdMs = 0 } = markOf(args);
  await sleep(holdMs);
  await push(run, step);
  return step;
}

/** Keeps its slot. It never succeeds, so it has no usual running time by which it would count as hung. */
export async function occupy(...args: unknown[]): Promise<void> {
  await sleep(markOf(args).holdMs);
}

/** As `mark`, but the first call never comes to its end by itself: somebody must kill its worker. */
export async function mark_after_death(...args: unknown[]): Promise<string> {
  const { run, step } = markOf(args);
  const began = await push(`${run}:began`, step);
  if (began === 1) await sleep(LONG_MS);
  await push(run, step);
  return step;
}

/** As `mark`, but not before somebody has opened the run. */
export async function mark_when_open(...args: unknown[]): Promise<string> {
  const { run, step } = markOf(args);
  await push(`${run}:began`, step);
  await untilOpen(run);
  await push(run, step);
  return step;
}

/** Returns the name of its pod as soon as the mounted Secret has this password. */
export async function await_password(password: string): Promise<string> {
  while (!setting('results').includes(password)) await sleep(100);
  return hostname();
}

/** Kills its worker, until somebody has opened the run. Then it does what `mark` does. */
export async function mark_or_die(...args: unknown[]): Promise<string> {
  const { run, step } = markOf(args);
  await push(`${run}:began`, step);
  if ((await ask(['LLEN', listOf(`${run}:open`)])) === 0) process.kill(process.pid, 'SIGKILL');
  await push(run, step);
  return step;
}

/** For the items of a map: says when it begins and when it ends, in which pod, and at what time. */
export async function work(item: unknown, ...args: unknown[]): Promise<unknown> {
  const { run, step, holdMs = 0 } = markOf(args);
  const tell = (what: string): Promise<number> =>
    push(run, `${what} ${step}/${String(item)} ${hostname()} ${Date.now()}`);
  await tell('began');
  await sleep(holdMs);
  await tell('ended');
  return item;
}

/** Takes memory until its container is killed for it; never more than a machine can spare. */
export async function greedy(...args: unknown[]): Promise<number> {
  const { run, step } = markOf(args);
  await push(run, `began ${step}/0 ${hostname()}`);
  const taken: Buffer[] = [];
  while (taken.length < MOST_BLOCKS) {
    taken.push(Buffer.alloc(BLOCK_BYTES, 1));
    await sleep(20);
  }
  return taken.length;
}

/** Fails at its first call. Returns how often it was called. */
export async function fail_once(...args: unknown[]): Promise<number> {
  const { run, step } = markOf(args);
  const calls = await push(run, step);
  if (calls === 1) throw new Error('not yet');
  return calls;
}

const leaked: Buffer[] = [];

/** Leaves memory in its thread. Its mark is how many tasks this thread has run. */
export async function leak(mebibytes: number, ...args: unknown[]): Promise<void> {
  await push(markOf(args).run, String(leaked.push(Buffer.alloc(mebibytes * 1024 * 1024, 1))));
}

/** The results of a group, in the order in which they were handed on. */
export async function join_marks(steps: string[], ...args: unknown[]): Promise<string> {
  const { run, step } = markOf(args);
  await push(run, step);
  return steps.join(' ');
}

const gates = new Map<string, Promise<void>>();

async function untilOpen(run: string): Promise<void> {
  while ((await ask(['LLEN', listOf(`${run}:open`)])) === 0) await sleep(100);
}

/** For `test/support/deduplication-table`: records the execution, waits until the test lets it end, and ends that way. */
async function endAs(_cell: string, ending: string, { run }: Mark): Promise<string> {
  const { id, retries } = current().request;
  const gate = ending === 'lost' ? `${run}:lost` : run;
  await push(run, id);
  if (!gates.has(gate)) gates.set(gate, untilOpen(gate));
  await gates.get(gate);
  if (ending === 'failure') throw new Error(id);
  return ending === 'retry' && retries === 0 ? current().retry({ countdown: 1 }) : id;
}

// All calls of the table wait at once, which would take a hundred threads.
export const keep_first = task({ inline: true }, endAs);
export const keep_last = task({ inline: true }, endAs);

export function echo(value: unknown): unknown {
  return value;
}

/** Named arguments come as the last one; before them whatever the step before returned. */
function markOf(args: readonly unknown[]): Mark {
  return args.at(-1) as Mark;
}

/** Appends to a list beside everything that Arpeggio and Celery keep there; returns how long it is now. */
function push(list: string, entry: string): Promise<number> {
  return ask(['RPUSH', listOf(list), entry]);
}

/** The account of a namespace reaches the keys behind its own prefix alone. */
function listOf(name: string): string {
  return `${setting('keyPrefix')}effects:${name}`;
}

function setting(name: string): string {
  const folder = process.env['ARPEGGIO_CONNECTION_DIR'] ?? '/etc/arpeggio/connection';
  return readFileSync(`${folder}/${name}`, 'utf8').trim();
}

/** Redis certainly did not carry out the command. */
class NotAsked extends Error {}

/** One command that is answered with a number. It waits for a Redis that a drain or a preemption moves to another node. */
async function ask(command: readonly string[]): Promise<number> {
  for (const endMs = Date.now() + AWAY_MS; ;) {
    try {
      return await askOnce(command);
    } catch (error) {
      if (!(error instanceof NotAsked) || Date.now() > endMs) throw error;
    }
    await sleep(250);
  }
}

function askOnce(command: readonly string[]): Promise<number> {
  const url = new URL(setting('results'));
  const account = [url.username, url.password].filter((word) => word !== '').map(decodeURIComponent);
  const commands = [...(account.length === 0 ? [] : [['AUTH', ...account]]), command];
  return new Promise((resolve, reject) => {
    const socket = connect(Number(url.port || 6379), url.hostname, () => socket.write(commands.map(encode).join('')));
    let answer = '';
    let isConnected = false;
    socket.once('connect', () => (isConnected = true));
    socket.setTimeout(60_000, () => socket.destroy(new Error('redis did not answer within 60 s')));
    socket.on('data', (chunk) => {
      answer += chunk.toString();
      if (answer.includes('-')) socket.destroy(new Error(`redis answered ${answer.trim()}`));
      const length = /:(\d+)\r\n$/.exec(answer);
      if (length === null) return;
      socket.end();
      resolve(Number(length[1]));
    });
    socket.once('error', (error) => {
      const isNotAsked = !isConnected || answer.includes('-LOADING');
      reject(isNotAsked ? new NotAsked(error.message) : error);
    });
  });
}

/** A command as Redis reads it. */
function encode(words: readonly string[]): string {
  return `*${words.length}\r\n${words.map((word) => `$${Buffer.byteLength(word)}\r\n${word}\r\n`).join('')}`;
}
