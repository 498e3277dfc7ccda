// The last step in the build of a user's image. It fails the build if the tasks could not load what they import, and
// keeps their compiled modules in the image (docs/design/packaging.md).
import { existsSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { errorText } from '#core/base/error-text.ts';
import { traceImports, type TaskImport } from './trace-imports.ts';

async function findProblems(tasksPath: string): Promise<readonly string[]> {
  const { imports, linkProblem } = await traceImports({ tasksPath, fillsCache: true });
  const needed = imports.filter((each) => !each.isOptional);
  const optional = imports.filter((each) => each.isOptional);
  const unresolved = needed.flatMap(({ problem }) => problem ?? []);
  for (const warning of new Set([
    ...optional.flatMap(({ problem }) => problem ?? []),
    ...missingPrismaClients(optional),
  ]))
    console.error(`warning: ${warning}`);
  if (unresolved.length > 0)
    return [...unresolved, 'if the tasks work without such an import, put it inside try or if'];
  return [linkProblem ?? [], missingPatches(process.cwd()), missingPrismaClients(needed)].flat();
}

const problems = await findProblems(process.env['ARPEGGIO_TASKS'] ?? '/app/tasks').catch((error: unknown) => [
  errorText(error),
]);
if (problems.length > 0) {
  const lacksFile = problems.some((problem) => /does not exist|Cannot find module '[./]/.test(problem));
  const advice = lacksFile
    ? ["if your project has the file, check that the build's ignore file does not exclude it"]
    : [];
  console.error(['error: the tasks cannot run in this image:', ...new Set(problems), ...advice].join('\n  '));
  process.exitCode = 1;
}

type LockedPackages = Readonly<Record<string, { readonly patched?: unknown }>>;

/** npm 11 accepts the lock file of npm 12, and ignores its patches. Looks at `folder` and the folders above it. */
function missingPatches(folder: string): readonly string[] {
  const installed = packagesIn(join(folder, 'node_modules/.package-lock.json'));
  const problems = Object.entries(packagesIn(join(folder, 'package-lock.json')))
    .filter(([path, { patched }]) => patched !== undefined && path in installed)
    .filter(([path]) => installed[path]?.patched === undefined)
    .map(([path]) => `${join(folder, path)} lacks its patch; install the dependencies with npm 12 or newer`);
  return dirname(folder) === folder ? problems : [...problems, ...missingPatches(dirname(folder))];
}

function packagesIn(lockFile: string): LockedPackages {
  const text = existsSync(lockFile) ? readFileSync(lockFile, 'utf8') : '{}';
  return (JSON.parse(text.trimStart()) as { readonly packages?: LockedPackages }).packages ?? {};
}

/** `@prisma/client` loads a generated package. If that could not be generated, it is missing or a placeholder. */
function missingPrismaClients(imports: readonly TaskImport[]): readonly string[] {
  return imports
    .filter(({ specifier, file }) => specifier === '@prisma/client' && file !== undefined && !isGenerated(file))
    .map(
      ({ importer }) =>
        `${importer} imports @prisma/client, whose client was not generated; move prisma to "dependencies", and ` +
        'add prisma generate to the script postinstall',
    );
}

/** Older releases of Prisma generate no `default.js`. */
function isGenerated(client: string): boolean {
  const entry = generatedText(client, 'default') ?? generatedText(client, 'index');
  return entry?.includes('did not initialize') === false;
}

function generatedText(client: string, name: string): string | undefined {
  try {
    return readFileSync(createRequire(client).resolve(`.prisma/client/${name}`), 'utf8');
  } catch {
    return undefined;
  }
}
