/**
 * `node scripts/start.mjs test/released/record.ts COMMIT [FOLDER…]` packs the programs of a released commit, runs them, and stops
 * them while runs are in many different states. It writes what they leave behind below test/released/COMMIT, except
 * for the named folders. See README.md there.
 */
import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { checkOut } from './checkout.ts';
import { packPrograms } from './pack-programs.ts';
import { recordFeatures } from './record-features.ts';
import { recordFormat1 } from './record-format-1.ts';
import { recordFormat3 } from './record-format-3.ts';
import { recordFormat4 } from './record-format-4.ts';
import { recordFormat5 } from './record-format-5.ts';
import { recordFormat6 } from './record-format-6.ts';
import { recordFormat7 } from './record-format-7.ts';
import { recordFormat8 } from './record-format-8.ts';
import { recordFormat9 } from './record-format-9.ts';
import { recordFormat10 } from './record-format-10.ts';
import { recordFormat11 } from './record-format-11.ts';
import { releases } from './releases.ts';

/** Each part by one of its files. A part that exists is never made again, so a second call goes on after a failure. */
const parts: Readonly<Record<string, (commit: string, checkout: string) => Promise<void>>> = {
  'client.json.br': packPrograms,
  'objects.yaml': recordFormat1,
  'features/objects.yaml': recordFeatures,
  'format-3/objects.yaml': recordFormat3,
  'format-4/objects.yaml': recordFormat4,
  'format-5/objects.yaml': recordFormat5,
  'format-6/objects.yaml': recordFormat6,
  'format-7/objects.yaml': recordFormat7,
  'format-8/objects.yaml': recordFormat8,
  'format-9/objects.yaml': recordFormat9,
  'format-10/objects.yaml': recordFormat10,
  'format-11/objects.yaml': recordFormat11,
};

const [commit = '', ...leftOut] = process.argv.slice(2);
if (!/^[0-9a-f]{7,40}$/.test(commit)) throw new Error('give the commit that was released, such as 4dc8a1e9');
const missing = Object.entries(parts).filter(
  ([file]) => !leftOut.includes(dirname(file)) && !existsSync(join(import.meta.dirname, commit, file)),
);
if (releases.some((release) => release.commit === commit))
  throw new Error(`${commit} is recorded already, and a recording is never made again`);
const checkout = checkOut(commit);
try {
  for (const [, record] of missing) await record(commit, checkout.folder);
} finally {
  checkout.remove();
}
process.exit(0);
