// A step in the build of a user's image. It moves a part of the project out of the current folder, so that the part gets
// its own layer (docs/design/packaging.md).
//   split-image.mjs inputs TARGET LOCK_FILE   moves the files that the installation can read
//   split-image.mjs dependencies TARGET       moves the installed packages
import { lstatSync, lutimesSync, mkdirSync, readdirSync, renameSync, rmdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { installInputs } from './install-inputs.ts';

/** These differ between installations of the same packages: records with a time, caches, and copies of the project's folders. */
const changesWithSource = /(^|\/)node_modules\/(\.[^/]+$|\.cache\/|\.pnpm\/[^/]*file\+(?![^/]*\.tgz))/;

/** A folder comes after its content. Node's recursive listing would follow symbolic links. */
function pathsIn(folder: string): readonly string[] {
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    const path = join(folder, entry.name);
    return entry.isDirectory() ? [...pathsIn(path), path] : path;
  });
}

/** An overlay file system cannot rename the folders of an earlier layer, so files are moved one by one. */
function move(paths: readonly string[], target: string): void {
  mkdirSync(target, { recursive: true });
  for (const path of paths) {
    const isFolder = lstatSync(path).isDirectory();
    mkdirSync(join(target, isFolder ? path : dirname(path)), { recursive: true });
    if (!isFolder) renameSync(path, join(target, path));
    else if (readdirSync(path).length === 0) rmdirSync(path);
  }
}

const [part, target = '', lockFile = ''] = process.argv.slice(2);
const paths = pathsIn('.');
if (part === 'inputs') move(installInputs(paths, lockFile), target);
else {
  const installed = paths.filter((path) => /(^|\/)node_modules\//.test(path) && !changesWithSource.test(path));
  move(installed, join(target, process.cwd()));
  // A layer's digest covers the times of its files, and must stay the same also if the builder has no cache.
  for (const path of pathsIn(target)) lutimesSync(path, 0, 0);
}
