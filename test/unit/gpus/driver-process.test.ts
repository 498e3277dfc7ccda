import { ChildProcess } from 'node:child_process';
import { expect, onTestFinished, test, vi } from 'vitest';
import { DriverProcess } from '../../../worker-image/gpus/driver-process.ts';

async function check(env: NodeJS.ProcessEnv, timeoutMs = 60_000) {
  using driver = new DriverProcess(env, timeoutMs);
  return await driver.ask('checkCuda');
}

test.each([
  ['Node cannot spawn it', { TOO_LONG: 'x'.repeat(2 ** 20) }],
  ['it exits with an error', { NODE_OPTIONS: '--import=data:text/javascript,process.exit(1)' }],
])(
  'a process that cannot call the GPU driver leaves the GPUs unverified, and is no fault of theirs: %s',
  async (_why, env) => {
    expect(await check(env)).toEqual({ reason: 'Unverified', unmeasured: 'NoReading' });
  },
);

test('no further process calls the GPU driver while three cannot be killed, and one does again once those exit', async () => {
  const kill = vi.spyOn(ChildProcess.prototype, 'kill').mockReturnValue(true);
  const endAll = () => {
    const children = [...kill.mock.contexts] as ChildProcess[];
    kill.mockRestore();
    for (const child of children) child.kill('SIGKILL');
  };
  onTestFinished(endAll);
  const hanging = {
    NODE_OPTIONS: '--import=data:text/javascript,Atomics.wait(new(Int32Array)(new(SharedArrayBuffer)(4)),0,0)',
  };
  for (let call = 0; call < 5; call += 1)
    expect(await check(hanging, 10)).toMatchObject({ reason: 'DriverUnresponsive' });
  expect(kill).toHaveBeenCalledTimes(3);
  endAll();
  await expect.poll(() => check({}), { timeout: 30_000 }).not.toMatchObject({ reason: 'DriverUnresponsive' });
});
