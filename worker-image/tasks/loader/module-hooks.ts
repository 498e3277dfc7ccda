// Node's module hooks for task modules. They make `import 'arpeggio'` resolve to the API of the running worker, and
// resolve and compile what Node cannot load by itself (docs/design/typescript-worker.md).
import { readFileSync, realpathSync } from 'node:fs';
import {
  createRequire,
  registerHooks,
  setSourceMapsSupport,
  type LoadFnOutput,
  type LoadHookContext,
  type LoadHookSync,
  type ResolveHookSync,
} from 'node:module';
import { dirname } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import * as api from '../task-api.ts';
import { readImageCache } from './compile-cache.ts';
import { compileSource, definesClassFields, type Compiled } from './compile-source.ts';
import { CompilerNeeded, isCompilerChosen } from './compiler-needed.ts';
import {
  hasEsSyntax,
  isTypeScript,
  failsAfterLinking,
  needsOnlyStripping,
  withDetectedFormat,
  withoutTypeAdvice,
  withoutTypes,
  commonJsErrorOf,
  hasPlainClass,
} from './module-format.ts';
import { isDeclaredEsModule, tsconfigIn } from './project-config.ts';
import { projectFileOf, resolveInPackage } from './resolve-source.ts';

const API_URL = 'arpeggio:tasks';
const LINKED = 'arpeggio: the task modules are linked';

/**
 * - `Trying`: Node links the task modules and their static imports without help, and runs none of them.
 * - `Native`: that worked. What `require` and `import()` load later gets help if it needs it.
 * - `Compiled`: all TypeScript is compiled, and resolved as TypeScript does.
 */
let mode: 'Trying' | 'Native' | 'Compiled' | undefined;
/** The folder of the first task module. */
let root = '';
/** The modules that Node has loaded by itself. In another format they would run a second time. */
const linked = new Set<string>();
const commonJsUrls = new Set<string>();
let lackingMetadata: string | undefined;

let unreadable: unknown;

/**
 * Call it before the files are imported. Runs none of them. Throws `CompilerNeeded`. Returns the error that kept it from
 * linking the files, or from applying a `tsconfig.json`.
 */
export async function prepareToLoad(files: readonly string[], isChosen = isCompilerChosen()): Promise<unknown> {
  if (mode === undefined) installHooks();
  root = dirname(files[0] ?? '');
  const compiles = readImageCache(files) || isChosen;
  mode = compiles ? 'Compiled' : 'Trying';
  // Node links all imports before it runs the first one, which throws. Compiled modules are linked first too, because
  // `require` fails on an ES module that another task module is still linking.
  const urls = [`data:text/javascript,throw new Error("${LINKED}")`, ...files.map((file) => pathToFileURL(file).href)];
  const source = urls.map((url) => `import ${JSON.stringify(url)};`).join('');
  const link = (): Promise<unknown> => import(`data:text/javascript,${encodeURIComponent(source)}`);
  const outcome = await withoutTypeAdvice(link).catch((error: unknown) => error);
  const isLinked = outcome instanceof Error && outcome.message === LINKED;
  if (compiles) return isLinked ? undefined : outcome;
  mode = 'Native';
  if (!isLinked) throw new CompilerNeeded(outcome);
  return classFieldsError();
}

function installHooks(): void {
  Reflect.set(globalThis, Symbol.for(API_URL), api);
  registerHooks({ resolve, load });
  if (!process.sourceMapsEnabled) setSourceMapsSupport(true);
}

/** The JavaScript that would run for a file, after `prepareToLoad`. */
export function javaScriptOf(file: string): string {
  const text = readFileSync(file, 'utf8');
  if (!linked.has(file) && needsCompiler(file, () => text)) return compileInMode(file, text).source;
  return withAssignedFields(file, () => text)?.source ?? (isTypeScript(file) ? (withoutTypes(text) ?? '') : text);
}

/** Runs a task module. Node 26.0 would give an imported CommonJS module a `require` that skips the hooks. */
export async function importModule(file: string): Promise<object> {
  if (commonJsUrls.has(pathToFileURL(realpathSync(file)).href)) createRequire(file)(file);
  return (await import(pathToFileURL(file).href)) as object;
}

/** Says that the decorators of a compiled file have no metadata, if its project asks for that. */
export function metadataWarnings(): readonly string[] {
  if (lackingMetadata === undefined) return [];
  return [
    `${lackingMetadata} was compiled without the decorator metadata that its tsconfig.json asks for; if a library such as NestJS or TypeORM needs it, build the project with tsc, and load the tasks from the output`,
  ];
}

const isRequire = ({ conditions }: { readonly conditions: Iterable<string> }): boolean =>
  [...conditions].includes('require');

const resolve: ResolveHookSync = (specifier, context, next) => {
  if (specifier === 'arpeggio') return { url: API_URL, shortCircuit: true };
  const { parentURL = '' } = context;
  if (mode === 'Trying' || !parentURL.startsWith('file:')) return next(specifier, context);
  const importer = fileURLToPath(parentURL);
  const resolveFile = (file: string) => next(isRequire(context) ? file : pathToFileURL(file).href, context);
  const inProject = (): string | undefined => projectFileOf(specifier, importer, root);
  const preferred = mode === 'Compiled' && isTypeScript(importer) ? inProject() : undefined;
  if (preferred !== undefined) return resolveFile(preferred);
  try {
    return next(specifier, context);
  } catch (error) {
    return resolveFile(inProject() ?? resolveInPackage(specifier, error, (other) => next(other, context)));
  }
};

const load: LoadHookSync = (url, context, next) => {
  if (url === API_URL) {
    const lineOf = (name: string): string => `export const ${name} = globalThis[Symbol.for('${API_URL}')].${name};`;
    return { format: 'module', source: Object.keys(api).map(lineOf).join('\n'), shortCircuit: true };
  }
  const own = url.startsWith('file:') ? loadFile(fileURLToPath(url), context) : undefined;
  const loaded = own === undefined ? withDetectedFormat(url, next(url, context)) : { ...own, shortCircuit: true };
  if (loaded.format?.startsWith('commonjs') === true) commonJsUrls.add(url);
  return loaded;
};

/** Undefined if Node is to load the file. */
function loadFile(file: string, context: LoadHookContext): LoadFnOutput | undefined {
  let text: string | undefined;
  const read = (): string => (text ??= readFileSync(file, 'utf8'));
  if (mode === 'Trying') {
    if (failsLate(file, read)) throw new CompilerNeeded();
    linked.add(file);
    return withAssignedFields(file, read);
  }
  if (file.endsWith('.json') && !isRequire(context) && context.importAttributes.type === undefined)
    return { format: 'module', source: jsonFacadeOf(file, read()) };
  const compiles = !linked.has(file) && needsCompiler(file, read);
  return compiles ? loadCompiled(file, read(), context) : withAssignedFields(file, read);
}

function compileInMode(file: string, text: string): Compiled {
  // Node might have run this file as an ES module. As CommonJS, it could not import one that awaits at its top level.
  const keepsEs =
    mode === 'Native' && file.endsWith('.ts') && !file.includes('/node_modules/') && isPlainEsModule(text);
  return compileSource(file, text, keepsEs);
}

function loadCompiled(file: string, text: string, context: LoadHookContext): LoadFnOutput {
  const { format, source, lacksMetadata } = compileInMode(file, text);
  if (lacksMetadata) lackingMetadata ??= file;
  if (file.includes('/node_modules/')) setSourceMapsSupport(true, { nodeModules: true });
  const isUsable = format === 'module' || isRequire(context);
  return isUsable ? { format, source } : { format: 'module', source: commonJsFacadeOf(file, source) };
}

function isPlainEsModule(source: string): boolean {
  return hasEsSyntax(source, true) && !failsAfterLinking(source);
}

function failsLate(file: string, read: () => string): boolean {
  return isTypeScript(file) && !isDeclaredEsModule(file) && failsAfterLinking(read());
}

function needsCompiler(file: string, read: () => string): boolean {
  const isInstalled = file.includes('/node_modules/');
  if (/\.[jt]sx$/.test(file)) return true;
  if (isTypeScript(file))
    return mode === 'Compiled' || isInstalled || !needsOnlyStripping(read()) || failsLate(file, read);
  const isProjectScript = mode === 'Compiled' && file.endsWith('.js') && !isInstalled;
  return isProjectScript && !isDeclaredEsModule(file) && hasEsSyntax(read(), false);
}

/** Why the `tsconfig.json` of a file with a class could not be read, if that has happened. */
function classFieldsError(): unknown {
  return unreadable;
}

/**
 * Applies `useDefineForClassFields: false`: Node reads no `tsconfig.json`, so a field that is only declared would
 * overwrite what the constructor of a base class has assigned. Compiles one file, with the format and the imports that
 * Node would give it. Undefined if Node runs it correctly.
 */
function withAssignedFields(file: string, read: () => string): Compiled | undefined {
  if (!/\.[cm]?ts$/.test(file) || file.includes('/node_modules/') || !needsAssignments(file, read())) return undefined;
  // Only an ES module fails to compile as CommonJS.
  const isEs = file.endsWith('.ts') && commonJsErrorOf(withoutTypes(read()) ?? '') !== undefined;
  return compileSource(file, read(), isEs, { verbatimModuleSyntax: true });
}

function needsAssignments(file: string, source: string): boolean {
  if (!/\bclass\b/.test(source)) return false;
  try {
    return !definesClassFields(tsconfigIn(dirname(file))?.options ?? {}) && hasPlainClass(source);
  } catch (error) {
    // A working image may lack the files that its `tsconfig.json` extends, so only a build fails for that.
    if (hasPlainClass(source)) unreadable ??= error;
    return false;
  }
}

function facadeOf(file: string, names: readonly string[], reexports: readonly string[]): string {
  const path = JSON.stringify(file);
  const loader = `import { createRequire } from 'node:module'; export default createRequire(${path})(${path});`;
  const named = [...new Set(names)].filter((name) => name !== 'default' && name !== '__esModule');
  return [
    // A module of its own, so that it runs before those that it re-exports.
    `import all from "data:text/javascript,${encodeURIComponent(loader)}";`,
    `export default all?.__esModule && 'default' in all ? all.default : all;`,
    ...named
      .map((name) => JSON.stringify(name))
      .map((key, at) => `const _${at} = all[${key}]; export { _${at} as ${key} };`),
    ...reexports.map((specifier) => `export * from ${specifier};`),
  ].join('\n');
}

/**
 * Lets an ES module import a compiled CommonJS module or a JSON file. Both are loaded by `require`, so that there is
 * one instance however they are reached. Node's own wrapper would look for re-exported names in uncompiled files.
 * `compiled` has SWC's annotations, `0 && (module.exports = { a: null }) && __export(require("./b"))`, or assignments.
 */
function commonJsFacadeOf(file: string, compiled: string): string {
  const annotation = /^0 && [^;]*/m.exec(compiled)?.[0] ?? '';
  const listed = /^module\.exports = \{$([^]*?)^\}/m.exec(compiled)?.[1] ?? '';
  const groupsOf = (text: string, pattern: RegExp): string[] =>
    [...text.matchAll(pattern)].map(([, group = '']) => group);
  const names = [
    ...groupsOf(annotation + listed, /^ {4}(?:async )?"?([^\s:,(".]+)/gm),
    ...groupsOf(compiled, /^(?:(?:module\.)?exports\.|Object\.defineProperty\(exports, ")([^\s".]+)/gm),
  ];
  return facadeOf(file, names, groupsOf(annotation, /__export\(require\(("[^"]+")\)/g));
}

function jsonFacadeOf(file: string, text: string): string {
  try {
    const value: unknown = JSON.parse(text.trimStart());
    return facadeOf(file, Array.isArray(value) ? [] : Object.keys(value ?? {}), []);
  } catch {
    // `require` reports the error, with the file's name.
    return facadeOf(file, [], []);
  }
}
