// Finds the functions that a user's task module exports, each of which becomes a task. It handles named exports,
// default exports and CommonJS modules.
import { types } from 'node:util';
import { taskMetadataOf, type TaskFunction } from './task.ts';

export interface TaskModule {
  readonly name: string;
  readonly exports: object;
}

/** A function that a module exports. */
export interface ExportedFunction {
  readonly name: string;
  readonly value: TaskFunction;
  readonly module: string;
  /**
   * The value of `this` in a call: the object that contains the function. Undefined for a function that an ES module
   * exports itself.
   */
  readonly holder: object | undefined;
  /** True if the function has no named export: it is the module's default export, or a part of it. */
  readonly isFromDefaultExport: boolean;
}

type Entries = Readonly<Record<string, unknown>>;

export function exportedFunctionsOf({ name: module, exports }: TaskModule): readonly ExportedFunction[] {
  // Node gives the exports of a CommonJS module as `default`, and again as `module.exports`.
  const { default: defaultExport, 'module.exports': _same, ...others } = exports as Entries;
  const holder = types.isModuleNamespaceObject(exports) ? undefined : exports;
  const named = Object.entries(others).map(([name, value]) => {
    const isFromDefaultExport = isObject(defaultExport) && defaultExport[name] === value;
    return { name, value, module, holder: isFromDefaultExport ? defaultExport : holder, isFromDefaultExport: false };
  });
  return [...named, ...defaultExportFunctionsOf(defaultExport, module)].filter(isCallable);
}

type Exported = Omit<ExportedFunction, 'value'> & { readonly value: unknown };

/**
 * The functions of a default export. A function counts under its own name and as `default`. An object counts with each
 * function that it contains.
 */
function defaultExportFunctionsOf(defaultExport: unknown, module: string): readonly Exported[] {
  const common = { module, isFromDefaultExport: true };
  if (typeof defaultExport === 'function')
    return [taskMetadataOf(defaultExport as TaskFunction).call.name || 'default', 'default'].map((name) => ({
      ...common,
      name,
      value: defaultExport,
      holder: undefined,
    }));
  if (!isObject(defaultExport)) return [];
  const members = Object.entries(defaultExport).map(([name, value]) => ({
    ...common,
    name,
    value,
    holder: defaultExport,
  }));
  // TypeScript compiles an ES module with a default export to a CommonJS module of this form.
  return '__esModule' in defaultExport
    ? [...members, ...defaultExportFunctionsOf(defaultExport['default'], module)]
    : members;
}

function isObject(value: unknown): value is Entries {
  return typeof value === 'object' && value !== null;
}

/** Classes are functions too, but a message cannot call them. */
function isCallable(exported: Exported): exported is ExportedFunction {
  const { value } = exported;
  return typeof value === 'function' && !isClass(taskMetadataOf(value as TaskFunction).call);
}

export function isClass(value: unknown): boolean {
  return typeof value === 'function' && /^class\b/.test(Function.prototype.toString.call(value));
}
