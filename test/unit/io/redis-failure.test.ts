import { describe, expect, test } from 'vitest';
import { isNotPermitted } from '#io/redis/not-permitted.ts';
import { describeRedisFailure } from '#io/redis/redis-failure.ts';

const address = { tls: false, host: 'redis', port: 6379, db: 0 };
const inScript62 = 'ERR Error running script (call to f_50b0): @user_script:1: @user_script: 1: ';

/** As the servers of these versions answer an account that may not do something. */
describe.each([
  { of: 'a command, 6.2', said: "NOPERM this user has no permissions to run the 'select' command or its subcommand" },
  { of: 'a key, 8.2 and Valkey 9.1', said: 'NOPERM No permissions to access a key' },
  {
    of: 'a key in a script, 6.2',
    said: `${inScript62}The user executing the script can't access at least one of the keys`,
  },
  {
    of: 'a channel in a script, 7.0',
    said: "ERR The user executing the script can't publish to the channel mentioned in the command script: 99de, on @user_script:1.",
  },
  {
    of: 'a command in a script, 8.2',
    said: "ERR ACL failure in script: User weak has no permissions to run the 'select' command script: a80b, on @user_script:1.",
  },
  {
    of: 'a key in a script, Valkey 9.1',
    said: 'ERR ACL failure in script: No permissions to access a key script: on @user_script:1.',
  },
])('the error for a Redis account that lacks an ACL permission (for $of)', ({ said }) => {
  test('is reported as NotPermitted', () => {
    expect(isNotPermitted(new Error(said))).toBe(true);
    expect(describeRedisFailure(address, new Error(said))).toMatchObject({ reason: 'NotPermitted' });
  });
});

test.each([
  { said: "OOM command not allowed when used memory > 'maxmemory'. script: on @user_script:1." },
  { said: `${inScript62}-OOM command not allowed when used memory > 'maxmemory'.` },
  { said: "READONLY You can't write against a read only replica. script: 6b47, on @user_script:1." },
  { said: 'NOREPLICAS Not enough good replicas to write.' },
])('a Redis error that rejects a write is reported with the reason WritesRefused: $said', ({ said }) => {
  expect(isNotPermitted(new Error(said))).toBe(false);
  expect(describeRedisFailure(address, new Error(said))).toMatchObject({ reason: 'WritesRefused' });
});
