// Collects the `.lua` files that are packed with the launcher, for pods, local runs and the wheel.

/**
 * The files that the launcher names, and those that they include, by the paths at which `lua_files.py` looks for them.
 * Comments and indentation are removed, because they would only make each pod larger. `read` takes a path from the root
 * of the repository.
 */
export function launcherLuaFiles(read: (path: string) => string): Readonly<Record<string, string>> {
  const paths = new Set(read('python/arpeggio_launcher/shared_with_operator.py').match(/(?<=_lua\.script\(")[^"]+/g));
  const files: Record<string, string> = {};
  for (const path of paths) {
    const text = read(path);
    for (const included of text.match(/(?<=^--include ).+/gm) ?? []) paths.add(resolve(included, path));
    const code = text.split('\n').filter((line) => line.startsWith('--include ') || !/^\s*(?:--|$)/.test(line));
    files[`arpeggio_launcher/lua/${path}`] = code.map((line) => `${line.trim()}\n`).join('');
  }
  return files;
}

function resolve(relative: string, from: string): string {
  const names = from.split('/').slice(0, -1);
  for (const name of relative.split('/')) {
    if (name === '..') names.pop();
    else if (name !== '.') names.push(name);
  }
  return names.join('/');
}
