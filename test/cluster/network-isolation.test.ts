import { join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { runCommand } from '../../tools/cluster/command.ts';
import { installForFullLevel } from '../../tools/cluster/packages.ts';

beforeAll(installForFullLevel);

/** No packet of these tests can leave: they run in a network namespace that is connected to nothing. */
async function onLoneMachine(story: string): Promise<unknown> {
  const program = [process.execPath, join(import.meta.dirname, 'lone-machine.ts'), story];
  const withOwnRun = ['sh', '-c', 'mount -t tmpfs tmpfs /run && exec "$@"', 'sh'];
  return JSON.parse(
    await runCommand('unshare', ['--net', '--mount', ...withOwnRun, ...program], { timeoutMs: 60_000 }),
  );
}

test('no address of a cluster that is down leads outside, and the next cluster has the same addresses', async () => {
  expect(await onLoneMachine('down')).toEqual({
    before: 'outside',
    whileUp: 'ECONNREFUSED',
    after: ['EHOSTUNREACH', 'EHOSTUNREACH', 'EHOSTUNREACH'],
    beside: 'outside',
    next: 0,
  });
});

test('nor if its route and its cable go without a teardown, from a pod or from the machine', async () => {
  expect(await onLoneMachine('crash')).toEqual({ fromPod: 'EHOSTUNREACH', fromMachine: 'EHOSTUNREACH' });
});

test('nor if it was started without a dead end', async () => {
  expect(await onLoneMachine('older')).toEqual({ after: 'EHOSTUNREACH' });
});

test("a network of the user's that takes the addresses later is reached, and the next cluster keeps away", async () => {
  expect(await onLoneMachine('own')).toEqual({ answer: 'outside', next: 1 });
});

test('a cluster does not start where a routing rule would lead its addresses outside', async () => {
  expect(await onLoneMachine('vpn')).toEqual({ said: expect.stringContaining("see 'ip rule'") as string });
});
