import { join } from 'node:path';
import { expect, test } from 'vitest';
import { REPOSITORY } from '../../../tools/cluster/folders.ts';
import { runPython, testedReleases } from '../../support/celery/celery.ts';
import { plainConnection } from '../../support/connection.ts';
import { redisFixture } from '../../support/redis/fixture.ts';

const app = new URL('../celery/script_calls.py', import.meta.url).pathname;
const server = redisFixture();

/** What each case of `script_calls.py` must see. `shortcut` and `redis-py` say which of the two has run a script. */
const expected = {
  words: [true, 'shortcut'],
  one_connection: ['shortcut', true],
  error_reply: ['shortcut', true],
  closed: ['redis-py', 'shortcut'],
  unread_reply: ['redis-py'],
  time_limit: [true, 'next'],
  forked: [0, 'shortcut'],
  threads: [[0, 0, 0, 0], 0],
  former_master: ['shortcut', true],
  idle: ['redis-py', 'shortcut'],
  retrying: ['redis-py'],
  of_app: ['redis-py', 'redis-py'],
  traced: ['redis-py', 'redis-py', 'redis-py', 'shortcut'],
};

test.each(testedReleases)(
  "a worker's Lua script call gets its own reply, not another command's, on a busy Redis connection (Celery %s)",
  async (release) => {
    const env = { PYTHONPATH: join(REPOSITORY, 'python') };
    const source = `import script_calls; script_calls.report(*${JSON.stringify(Object.keys(expected))})`;
    const seen = await runPython({ app, release, connection: plainConnection(server.url(0)), env }, source);
    expect(JSON.parse(seen)).toEqual(expected);
  },
);
