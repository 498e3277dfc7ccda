// Finds packages that resolve, but whose installation has skipped a step without an error.
import { existsSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import type { TaskImport } from './trace-imports.ts';

type LockedPackages = Readonly<Record<string, { readonly patched?: unknown }>>;

/** npm 11 accepts the lock file of npm 12, and ignores its patches. Looks at `folder` and the folders above it. */
export function missingPatches(folder: string): readonly string[] {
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
export function missingPrismaClients(imports: readonly TaskImport[]): readonly string[] {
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
