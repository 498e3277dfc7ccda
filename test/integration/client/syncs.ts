// Tasks that show how often, and with what, a canvas has run.
import { appendFileSync, existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

const fileOf = (name: string): string => join(process.env['CALLS_FOLDER'] ?? '', name);

export function sync(version: number): number {
  if (version < 0) throw new RangeError('no such version');
  return version;
}

export function calls(name: string): number {
  return existsSync(fileOf(name)) ? readFileSync(fileOf(name)).length : 0;
}

export function count(name: string): number {
  appendFileSync(fileOf(name), '.');
  return calls(name);
}
