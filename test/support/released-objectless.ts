import { readFileSync } from 'node:fs';
import type { Redis } from 'ioredis';
import { afterlifeSeconds } from '#io/runs/run-keys.ts';
import { unpackProgram } from '../released/program-archive.ts';

const keyEnds = 'revision heads specs uids live succeeded failed expiry taken asked apart bytes'.split(' ');

/** Runs the scripts of the released operator 0.3.0 on the keys of one store. They are cut out of its program. */
export function releasedScripts(client: Redis, keyStart: string) {
  const program = unpackProgram('776d909e', 'operator');
  const text = readFileSync(program.main, 'utf8');
  program.remove();
  const [, shared = '', write, trim] =
    /shared=`(\nlocal revision, heads[^`]*)`,writeScript=`\$\{shared\}([^`]*)`,trimScript=`\$\{shared\}([^`]*)`/.exec(
      text,
    )!;
  const keys = keyEnds.map((end) => keyStart + end);
  const run = (script = '', ...args: (string | number)[]) =>
    client.eval(shared + script, keys.length, ...keys, ...args);
  return {
    /** The first write of a store. Resolves to `[0]` if the run is refused. */
    add: (name: string) => run(write, '', 'released', 5, 10_000, 0, 'Add', name, '{}', '{}', 'uid', ''),
    /** Drops all ended runs. */
    trim: () => run(trim, 0, 0, 0, 0, 500, afterlifeSeconds),
  };
}
