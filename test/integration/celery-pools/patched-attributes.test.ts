import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import { REPOSITORY } from '../../../tools/cluster/folders.ts';
import { celeryPython, testedReleases, type CeleryRelease } from '../../support/celery/celery.ts';

const source = `
import json, sys; sys.path.append('tests')
from arpeggio_launcher import private_names
from arpeggio_launcher.replacing import missing_targets
from arpeggio_launcher.signature_check import check_signatures, differing
from declared_patches import declared_patches
patches = declared_patches(with_beat=True)
check_signatures(each for each in patches if not missing_targets([each]))
tables = [value for name, value in vars(private_names).items() if name.isupper()]
missing = missing_targets(patches) + private_names.missing_names(*tables)
print(json.dumps({'differing': differing, 'missing': sorted(each.rpartition('.')[2] for each in missing)}))`;

const before57 = [
  ...['_brpop_sent_at', '_chord_part_return_script', '_eta_timer_entry', '_expires', '_locked', 'task_scheduled'],
  // The redis-py that is tested with these releases lacks two more.
  ...['_should_reconnect', 'connect_check_health'],
];

/** Each is declared as `OPTIONAL`, or patched only where it exists. */
const lacking: Readonly<Record<CeleryRelease, readonly string[]>> = {
  '5.7.0': [],
  '5.6.3': before57,
  '5.4.0': [...before57, '_dispatch_uid'],
  '5.2.7': [...before57, '_backend_cache', '_dispatch_uid', '_maximum_prefetch_restored', '_revoke'],
};

test.for(testedReleases)(
  'Celery %s has the private names that Arpeggio uses, and the patched functions have the expected parameters',
  async (release) => {
    const options = { cwd: join(REPOSITORY, 'python') };
    const { stdout } = await promisify(execFile)(await celeryPython({ release }), ['-B', '-c', source], options);
    expect(JSON.parse(stdout)).toEqual({ differing: [], missing: lacking[release].toSorted() });
  },
);
