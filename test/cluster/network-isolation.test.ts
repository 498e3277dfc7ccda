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

test('no address of a stopped test cluster is routed outside the machine, and the next cluster reuses the addresses', async () => {
  expect(await onLoneMachine('down')).toEqual({
    before: 'outside',
    whileUp: 'ECONNREFUSED',
    after: ['EHOSTUNREACH', 'EHOSTUNREACH', 'EHOSTUNREACH'],
    beside: 'outside',
    next: 0,
  });
});

test('no address of a crashed test cluster is routed outside the machine, from a pod or from the host', async () => {
  expect(await onLoneMachine('crash')).toEqual({ fromPod: 'EHOSTUNREACH', fromMachine: 'EHOSTUNREACH' });
});

test('no address of a stopped test cluster is routed outside the machine, even if it started without an unreachable route', async () => {
  expect(await onLoneMachine('older')).toEqual({ after: 'EHOSTUNREACH' });
});

test("a user's network that later takes a test cluster's addresses is reachable, and the next cluster avoids them", async () => {
  expect(await onLoneMachine('own')).toEqual({ answer: 'outside', next: 1 });
});

test('a test cluster does not start if a routing rule would send its addresses outside the machine', async () => {
  expect(await onLoneMachine('vpn')).toEqual({ said: expect.stringContaining("see 'ip rule'") as string });
});
