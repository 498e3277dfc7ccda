import { existsSync } from 'node:fs';
import { current, Ignore, Reject } from 'arpeggio';

/** The tasks of `celery/failing.py`. This one fails until the file exists. */
export function flaky(name: string): string {
  if (existsSync(process.env['MENDED_FILE'] ?? '')) return `${name} after ${current().request.retries} retries`;
  return current().retry({ error: new Error(`${name} is broken`), countdown: 0, maxRetries: 1 });
}

export function shout(text: string): string {
  return text.toUpperCase();
}

export function rejects(): never {
  throw new Reject('not mine');
}

export function ignores(): never {
  throw new Ignore();
}

export function hangs(): Promise<never> {
  return new Promise(() => undefined);
}
