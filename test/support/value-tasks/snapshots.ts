// Writes and reads the snapshots of the tasks in this folder, and says what a value must be at the end of its way.
import { join } from 'node:path';
import { deserialize, serialize } from 'node:v8';
import { pythonValueOf, type RandomValue } from '../random-values.ts';

/** Each is also the name of the queue that its worker serves. */
export const runtimes = ['typescript', 'python'] as const;
export type Runtime = (typeof runtimes)[number];

export const typeScriptTasks = join(import.meta.dirname, 'tasks.ts');
export const celeryApp = join(import.meta.dirname, 'value_tasks.py');

export function snapshotOf({ text, value }: RandomValue, runtime: Runtime): string {
  return runtime === 'python' ? text : serialize(value).toString('base64');
}

export function readSnapshot(snapshot: string, runtime: Runtime): unknown {
  return runtime === 'python' ? pythonValueOf(snapshot) : deserialize(Buffer.from(snapshot, 'base64'));
}

/**
 * What the last of these runtimes must get. Only one thing may change: in TypeScript `1.0` is `1`, so Python gets an
 * integer from it, which has no negative zero.
 */
export function expectedAfter({ text, value }: RandomValue, way: readonly Runtime[]): unknown {
  const firstInTypeScript = way.indexOf('typescript');
  const losesFloats = firstInTypeScript !== -1 && way.includes('python', firstInTypeScript);
  if (way.at(-1) === 'typescript') return losesFloats ? mapNumbers(value, (each) => (each === 0 ? 0 : each)) : value;
  return mapNumbers(pythonValueOf(text), (each) => (losesFloats && Number.isSafeInteger(each) ? BigInt(each) : each));
}

function mapNumbers(value: unknown, change: (value: number) => unknown): unknown {
  if (typeof value === 'number') return change(value);
  if (Array.isArray(value)) return value.map((item) => mapNumbers(item, change));
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, mapNumbers(item, change)]));
}
