// Lets task modules use `import` and `export` in a package with `"type": "commonjs"`, which `npm init` writes and which
// is common where a compiler turns them into `require`. Node itself detects the syntax only where no type is given.

import { readFileSync } from 'node:fs';
import { stripTypeScriptTypes, type LoadFnOutput } from 'node:module';
import { compileFunction } from 'node:vm';

const esFormats: ReadonlyMap<unknown, string> = new Map([
  ['commonjs', 'module'],
  ['commonjs-typescript', 'module-typescript'],
]);

/** The errors of V8 for syntax that only an ES module may have. */
const esSyntaxError = /import statement outside a module|Unexpected token 'export'|'import\.meta' outside a module/;

/** Changes the format only of the user's own `.ts` and `.js` files that cannot be compiled as CommonJS. */
export function withDetectedFormat(url: string, loaded: LoadFnOutput): LoadFnOutput {
  const format = esFormats.get(loaded.format);
  if (format === undefined || !/^file:.*\.[jt]s$/.test(url) || url.includes('/node_modules/')) return loaded;
  const source = readFileSync(new URL(url), 'utf8');
  return hasEsSyntax(source, url.endsWith('.ts')) ? { ...loaded, format, source } : loaded;
}

function hasEsSyntax(source: string, isTypeScript: boolean): boolean {
  if (!/\b(import|export)\b/.test(source)) return false;
  try {
    compileFunction(isTypeScript ? withoutTypes(source) : source);
    return false;
  } catch (error) {
    return esSyntaxError.test((error as Error).message);
  }
}

/** Node would warn that the function is experimental, about which the user can do nothing. */
function withoutTypes(source: string): string {
  const emitWarning: unknown = Reflect.get(process, 'emitWarning');
  process.emitWarning = () => undefined;
  try {
    return stripTypeScriptTypes(source);
  } finally {
    Reflect.set(process, 'emitWarning', emitWarning);
  }
}
