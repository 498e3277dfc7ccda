import { ChildProcess } from 'node:child_process';
import { expect, onTestFinished, test, vi } from 'vitest';
import { runWithLimit } from '../../../worker-image/gpus/nvidia-smi.ts';

test('an `nvidia-smi` command that Node cannot spawn is reported as missing instead of throwing', async () => {
  // Node throws ENOTDIR, as it does ENOMEM.
  expect(await runWithLimit([`${import.meta.filename}/nvidia-smi`], 60_000, {})).toMatchObject({ end: 'Missing' });
});

test('no further `nvidia-smi` command starts while three timed-out ones cannot be killed, and commands start again once those exit', async () => {
  const kill = vi.spyOn(ChildProcess.prototype, 'kill').mockReturnValue(true);
  const endAll = () => {
    const children = [...kill.mock.contexts] as ChildProcess[];
    kill.mockRestore();
    for (const child of children) child.kill('SIGKILL');
  };
  onTestFinished(endAll);
  for (let reading = 0; reading < 5; reading += 1)
    expect(await runWithLimit(['sleep', '60'], 10, process.env)).toMatchObject({ end: 'TimedOut' });
  expect(kill).toHaveBeenCalledTimes(3);
  endAll();
  await expect.poll(() => runWithLimit(['true'], 60_000, process.env), { timeout: 30_000 }).toMatchObject({ end: 0 });
});
