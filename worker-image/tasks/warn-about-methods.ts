import { exportedFunctionsOf, isClass, type TaskModule } from './exported-functions.ts';

/**
 * Returns warnings for a task module that exports no task, but has methods of a class or an object that its author may
 * have meant as tasks. A message cannot call those.
 */
export function methodWarningsOf(module: TaskModule): readonly string[] {
  if (exportedFunctionsOf(module).length > 0) return [];
  const { 'module.exports': _same, ...exports } = module.exports as Readonly<Record<string, unknown>>;
  return Object.entries(exports).flatMap(([name, value]) => {
    const [first] = methodsOf(value);
    if (first === undefined) return [];
    const holder = isClass(value) ? (value as { readonly name: string }).name || name : name;
    const kind = isClass(value) ? 'the class ' : '';
    return `module ${module.name} exports no task: ${first} is a method of ${kind}${holder}; export it as a function of its own: export const ${first} = (...args) => ${holder}.${first}(...args)`;
  });
}

function methodsOf(value: unknown): readonly string[] {
  if (isClass(value)) return functionNames(value as object);
  if (typeof value !== 'object' || value === null) return [];
  const kind: unknown = Object.getPrototypeOf(value);
  const inherited = kind === Object.prototype || kind === null ? [] : functionNames(kind as object);
  return [...functionNames(value), ...inherited];
}

function functionNames(holder: object): readonly string[] {
  const all = Object.entries(Object.getOwnPropertyDescriptors(holder));
  return all.filter(([name, { value }]) => name !== 'constructor' && typeof value === 'function').map(([name]) => name);
}
