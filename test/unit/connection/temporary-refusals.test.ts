import { expect, test } from 'vitest';
import { isTemporaryRefusal } from '#core/connection/temporary-refusals.ts';
import { refusalIn } from '#core/tasks/execution/refused-write.ts';

const reply = (message: string, more = {}): Error => Object.assign(new Error(message), { name: 'ReplyError' }, more);
const noReplicas = 'NOREPLICAS Not enough good replicas to write.';
const aborted = 'EXECABORT Transaction discarded because of previous errors.';

test.each([
  { error: reply(noReplicas), is: true },
  { error: reply(`ERR Error running script (call to f_50b0): @user_script:1: -${noReplicas}`), is: true },
  { error: reply('BUSY Valkey is busy running a script.'), is: true },
  { error: reply(aborted, { previousErrors: [reply(noReplicas)] }), is: true },
  { error: reply(aborted, { previousErrors: [reply('NOPERM No permissions to access a key')] }), is: false },
  { error: reply('BUSYKEY Target key name already exists.'), is: false },
  { error: reply("OOM command not allowed when used memory > 'maxmemory'."), is: false },
])(
  'only Redis errors that go away without intervention are classified as temporary: temporary is $is for "$error.message"',
  ({ error, is }) => {
    expect(isTemporaryRefusal(error)).toBe(is);
  },
);

test("the report of a command that Redis rejected quotes Redis's error without the command's arguments, which may hold task data", () => {
  const cause = reply("ERR unknown command 'eval', with args beginning with: 'secret'");
  expect(refusalIn(new Error('the broker rejected the command', { cause }))).toBe("ERR unknown command 'eval'");
  expect(refusalIn(new Error('Connection is closed.'))).toBeUndefined();
});
