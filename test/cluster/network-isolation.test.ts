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

test("traffic to a stopped test cluster's addresses stays on the machine, even if no route blocked those addresses when the cluster started", async () => {
  expect(await onLoneMachine('older')).toEqual({ after: 'EHOSTUNREACH' });
});

test("a user's own network stays reachable if it reuses a stopped test cluster's addresses, and the next test cluster picks other addresses", async () => {
  expect(await onLoneMachine('own')).toEqual({ answer: 'outside', next: 1 });
});

test('a test cluster does not start if a routing rule would send its addresses outside the machine', async () => {
  expect(await onLoneMachine('vpn')).toEqual({ said: expect.stringContaining("see 'ip rule'") as string });
});
