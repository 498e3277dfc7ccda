// Builds the `exports`, `types` and `typesVersions` fields of the published package.json, by which loaders and
// compilers find the package's ES and CommonJS modules.

type Sources = Readonly<Record<'tasks' | 'client' | 'testing', string>>;

const typesOf = (source: string, folder = 'types'): string => `./${folder}/${source.replace(/\.ts$/, '.d.ts')}`;
const commonJsTypesOf = (source: string): string => typesOf(source, 'types/commonjs');

export function entryFields({ tasks, client, testing }: Sources): object {
  return {
    exports: {
      '.': {
        // Where `require` can load an ES module, tasks get the same module instance that `arpeggio/testing` runs them
        // with.
        require: { types: commonJsTypesOf(tasks), 'module-sync': './cli/tasks.mjs', default: './cli/tasks.cjs' },
        default: { types: typesOf(tasks), default: './cli/tasks.mjs' },
      },
      './client': {
        require: { types: commonJsTypesOf(client), default: './cli/client.cjs' },
        default: { types: typesOf(client), default: './cli/client.mjs' },
      },
      './testing': {
        require: { types: commonJsTypesOf(testing), default: './cli/testing.mjs' },
        default: { types: typesOf(testing), default: './cli/testing.mjs' },
      },
      './package.json': './package.json',
    },
    // With `module: commonjs`, TypeScript before 6 does not read `exports`.
    types: commonJsTypesOf(tasks),
    typesVersions: { '*': { client: [commonJsTypesOf(client)], testing: [commonJsTypesOf(testing)] } },
  };
}
