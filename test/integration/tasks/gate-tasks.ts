import { appendFileSync, existsSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as rest } from 'node:timers/promises';
import { current } from 'arpeggio';

/** Tasks that the test holds in its hands. Each is called with a name last; files tell what was called and may go on. */

const folder = process.env['ARPEGGIO_TEST_GATES'] ?? '.';

function note(args: readonly unknown[]): string {
  const name = String(args.at(-1));
  appendFileSync(join(folder, 'calls'), `${name} ${current().request.id}\n`);
  return name;
}

const isOpen = (name: string): boolean => existsSync(join(folder, `${name}.open`));

/** Ends when the test opens it, with its name; fails when it is asked to stop. */
export async function gate(...args: unknown[]): Promise<string> {
  const { signal } = current();
  const name = note(args);
  // Some gates stay closed for minutes, so the polling backs off. An abort ends the pause at once.
  for (let pauseMs = 20; !isOpen(name) && !signal.aborted; pauseMs = Math.min(250, pauseMs * 1.05))
    await rest(pauseMs, undefined, { signal }).catch(() => undefined);
  signal.throwIfAborted();
  return name;
}

/** Fails at once unless the test has opened it. */
export function fickle(...args: unknown[]): string {
  const name = note(args);
  if (!isOpen(name)) throw new RangeError(`${name} is not open`);
  return name;
}

/** Tells how far it is, then waits as a gate does. */
export async function reporting(...args: unknown[]): Promise<string> {
  await current().updateState('PROGRESS', { done: 30, total: 100, secret: 'never shown' });
  return gate(...args);
}

/** Asks its worker for another run, 20 s later, until the test has opened it. */
export function again(...args: unknown[]): string {
  const name = note(args);
  return isOpen(name) ? name : current().retry({ countdown: 20 });
}

/** Asks its worker for another run in an hour. */
export function later(...args: unknown[]): string {
  note(args);
  return current().retry({ countdown: 3_600 });
}

/** Asks its worker for another run in five seconds, and waits as a gate does in that one. */
export async function twice(...args: unknown[]): Promise<string> {
  if (current().request.retries > 0) return gate(...args);
  note(args);
  return current().retry({ countdown: 5 });
}

/** Waits as a gate does, and then fails. */
export async function doomed(...args: unknown[]): Promise<never> {
  throw new RangeError(`${await gate(...args)} was opened`);
}
