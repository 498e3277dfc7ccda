// Lists everything that the npm package exports, using the TypeScript compiler. The check of released names uses it to
// detect a removed export.
import { join } from 'node:path';
import type { SourceFile } from 'typescript/ast';
import { API, SymbolFlags, type Checker, type Symbol as CompilerSymbol } from 'typescript/sync';
import { ROOT } from '../command.ts';

/** The entry files of the package, by the name under which users import them. */
const entries = {
  arpeggio: 'worker-image/tasks/task-api.ts',
  'arpeggio/client': 'sdk/client-api.ts',
  'arpeggio/testing': 'cli/testing/testing-api.ts',
};

/** Every export of the package, such as `arpeggio: task`, and every member that we declare in an exported type. */
export function exportedNames(): readonly string[] {
  using compiler = new API({ cwd: ROOT });
  const { options } = compiler.parseConfigFile(join(ROOT, 'tsconfig.json'));
  const paths = Object.values(entries).map((entry) => join(ROOT, entry));
  // Reading TypeScript's standard library would take most of the time, and our own names do not need it.
  const program = compiler.createProgram(paths, { ...options, noLib: true, types: [] });
  return Object.entries(entries).flatMap(([name, entry]) => {
    const source = program.getSourceFile(join(ROOT, entry));
    if (source === undefined) throw new Error(`${entry}, which package.json exports as ${name}, cannot be read`);
    return namesOf(program.getProject().checker, source).map((each) => `${name}: ${each}`);
  });
}

function namesOf(checker: Checker, source: SourceFile): readonly string[] {
  const module = checker.getSymbolAtLocation(source);
  const symbols = module === undefined ? [] : checker.getExportsOfModule(module);
  return symbols.flatMap((symbol) => {
    const resolved = (symbol.flags & SymbolFlags.Alias) === 0 ? symbol : checker.getAliasedSymbol(symbol);
    return [symbol.name, ...membersOf(checker, resolved).map((member) => `${symbol.name}.${member}`)];
  });
}

function membersOf(checker: Checker, symbol: CompilerSymbol): readonly string[] {
  const types = SymbolFlags.Class | SymbolFlags.Interface | SymbolFlags.TypeAlias;
  if ((symbol.flags & types) === 0) return [];
  const names = checker.getPropertiesOfType(checker.getDeclaredTypeOfSymbol(symbol)).map(({ name }) => name);
  // Users cannot name a private member.
  return names.filter((name) => !name.startsWith('#'));
}
