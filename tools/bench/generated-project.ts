// Writes a TypeScript project that Node cannot load by itself, and the same project as tsc compiles it.
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { API, ModuleKind, ScriptTarget } from 'typescript/sync';

const FUNCTIONS = 6;

/** Module `n` imports the modules `2n + 1` and `2n + 2`, and a type without `type`. It has about 50 lines. */
function moduleOf(n: number, count: number): string {
  const children = [2 * n + 1, 2 * n + 2].filter((child) => child < count);
  const functionOf = (_each: unknown, at: number): string => `
export function total${at}(rows: readonly Row${n}[], limit = ${at}): Map<string, number> {
  const totals = new Map<string, number>();
  for (const { id, name } of rows) {
    if (id > limit) totals.set(name, (totals.get(name) ?? Kind${n}.Small) + id);
  }
  return totals;
}`;
  return [
    ...children.map((child) => `import { Row${child}, size${child} } from './m${child}.js';`),
    `export enum Kind${n} { Small, Large }`,
    `export interface Row${n} { id: number; name: string; ${children.map((child) => `of${child}?: Row${child};`).join(' ')} }`,
    `export const size${n}: number = ${['1', ...children.map((child) => `size${child}`)].join(' + ')};`,
    ...Array.from({ length: FUNCTIONS }, functionOf),
  ].join('\n');
}

/** The task `meet` notes the time at which it began, and keeps its thread until `threads` calls have begun. */
const tasks = `import { appendFileSync, readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { size0 } from './m0.js';
export async function meet(file: string, threads: number): Promise<number> {
  appendFileSync(file, Date.now() + '\\n');
  while (readFileSync(file, 'utf8').split('\\n').length <= threads) await sleep(50);
  return size0;
}`;

/** Writes the folders `src` and `dist`. */
export function writeGeneratedProject(folder: string, modules: number): void {
  using tsc = new API();
  const compilerOptions = { module: ModuleKind.ESNext, target: ScriptTarget.ES2022, sourceMap: true };
  writeFileSync(join(folder, 'package.json'), '{ "type": "module" }');
  for (const form of ['src', 'dist']) mkdirSync(join(folder, form));
  const sources = Array.from({ length: modules }, (_each, n) => [`m${n}`, moduleOf(n, modules)] as const);
  for (const [name, source] of [...sources, ['tasks', tasks] as const]) {
    const { outputText, sourceMapText = '' } = tsc.transpileModule(source, { compilerOptions, fileName: `${name}.ts` });
    writeFileSync(join(folder, 'src', `${name}.ts`), source);
    writeFileSync(join(folder, 'dist', `${name}.js`), outputText);
    writeFileSync(join(folder, 'dist', `${name}.js.map`), sourceMapText);
  }
}
