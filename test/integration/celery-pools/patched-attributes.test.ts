import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import { REPOSITORY } from '../../../tools/cluster/folders.ts';
import { celeryPython, testedReleases } from '../../support/celery/celery.ts';

const source = `
import sys; sys.path.append('tests')
from arpeggio_launcher.replacing import missing_targets
from arpeggio_launcher.signature_check import check_signatures, differing
from declared_patches import declared_patches
present = [each for each in declared_patches(with_beat=True) if not missing_targets([each])]
check_signatures(present)
print(len(present) > 100, differing)`;

test.for(testedReleases)(
  'the functions of Celery %s that Arpeggio patches have the parameters that the patches expect',
  async (release) => {
    const options = { cwd: join(REPOSITORY, 'python') };
    const { stdout } = await promisify(execFile)(await celeryPython({ release }), ['-B', '-c', source], options);
    expect(stdout.trim()).toBe('True []');
  },
);
