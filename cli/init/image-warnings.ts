// Warns of what the project has on this machine, and its image will lack.
import { dirname, join } from 'node:path';
import { readTaskImports } from '../local/task-modules.ts';
import { keptOfPrepare } from './dockerfile.ts';
import { packagesOf, readIfPresent, relativePath, type Project } from './project.ts';

export async function imageWarnings(project: Project, modules: readonly string[]): Promise<readonly string[]> {
  const imported = await importedDevDependencies(project, modules);
  return [
    ...new Set([
      ...imported,
      ...developmentBases(project),
      ...developmentCommands(project),
      ...skippedScripts(project),
    ]),
  ];
}

async function importedDevDependencies(project: Project, modules: readonly string[]): Promise<readonly string[]> {
  const { folder, root } = project;
  // Loading the modules and building the image both report why this failed.
  const imports = await readTaskImports(modules).catch(() => []);
  const packages = packagesOf(project);
  return imports.flatMap(({ importer, specifier, file }) => {
    const [name = ''] = /^(@[^/]+\/)?[^/]+/.exec(specifier) ?? [];
    const owners = packages.filter((each) => !relativePath(join(root, dirname(each.file)), importer).startsWith('..'));
    const lister = owners.findLast(({ manifest }) => Object.hasOwn(manifest.devDependencies ?? {}, name));
    const isInstalled = owners.some(({ manifest: { dependencies, optionalDependencies, peerDependencies } }) =>
      Object.hasOwn({ ...dependencies, ...optionalDependencies, ...peerDependencies }, name),
    );
    if (file === undefined || lister === undefined || isInstalled) return [];
    const manifest = relativePath(folder, join(root, lister.file));
    return `${relativePath(folder, importer)} imports the devDependency ${name}, which the image may lack; move it to dependencies in ${manifest}`;
  });
}

function developmentBases({ folder, root, manifest, rootManifest }: Project): readonly string[] {
  const [, bases = ''] = /"extends"\s*:\s*(\[[^\]]*|"[^"]*")/.exec(readIfPresent(folder, 'tsconfig.json')) ?? [];
  // The other packages of a workspace usually extend the same file, and all of them find the root's dependencies.
  const remedy = `move it to dependencies in ${relativePath(folder, join(root, 'package.json'))}`;
  return Object.keys({ ...rootManifest.devDependencies, ...manifest.devDependencies })
    .filter((name) => bases.includes(`"${name}/`) || bases.includes(`"${name}"`))
    .map((name) => `tsconfig.json extends ${name}, which the image will lack; ${remedy}`);
}

function developmentCommands(project: Project): readonly string[] {
  const { folder, root, rootManifest } = project;
  return packagesOf(project).flatMap(({ file, manifest }) => {
    const installed = { ...rootManifest.dependencies, ...manifest.dependencies, ...manifest.optionalDependencies };
    const omitted = Object.keys({ ...rootManifest.devDependencies, ...manifest.devDependencies }).filter(
      (name) => !Object.hasOwn(installed, name),
    );
    const places = [join(root, dirname(file)), root];
    return ['preinstall', 'install', 'postinstall', 'prepare'].flatMap((script) => {
      const programs = programsRunBy(script, manifest.scripts?.[script] ?? '');
      return omitted
        .filter((name) => programs.some((program) => hasProgram(name, program, places)))
        .map(
          (name) =>
            `the script ${script} of ${relativePath(folder, join(root, file))} runs the devDependency ${name}, which the image's build may lack; move it to dependencies`,
        );
    });
  });
}

/** The first word of each command of a script that the build runs. */
function programsRunBy(script: string, text: string): readonly string[] {
  const commands = text.split('&&').filter((each) => script !== 'prepare' || keptOfPrepare.test(each));
  return commands.flatMap((each) => each.split(/[;|]/)).flatMap((each) => /\S+/.exec(each)?.[0] ?? []);
}

/** Whether a package, as installed in one of these folders, provides a program. */
function hasProgram(name: string, program: string, folders: readonly string[]): boolean {
  const manifests = folders.map((folder) => readIfPresent(folder, 'node_modules', name, 'package.json'));
  return (
    name === program ||
    manifests.some((text) => /"bin"\s*:\s*\{[^}]*/.exec(text)?.[0].includes(`"${program}"`) === true)
  );
}

function skippedScripts(project: Project): readonly string[] {
  return packagesOf(project).flatMap(({ file, manifest }) => {
    const commands = (manifest.scripts?.['prepare'] ?? '').split('&&').map((command) => command.trim());
    const skipped = commands.filter((each) => !/^$|husky|lefthook|git-hooks/.test(each) && !keptOfPrepare.test(each));
    if (skipped.length === 0) return [];
    const manifestPath = relativePath(project.folder, join(project.root, file));
    return `the build skips "${skipped.join(' && ')}" in the script prepare of ${manifestPath}; if the tasks need it, run it before the build, or in postinstall if it changes node_modules`;
  });
}
