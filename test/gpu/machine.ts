// Gives the tests of this folder their GPU: the machine's own under `npm run test-gpu`, and otherwise the stand-ins for
// the driver and for PyTorch.
import { randomUUID } from 'node:crypto';
import { delimiter, join } from 'node:path';
import { celeryPython, withGreenPools } from '../support/celery/celery.ts';
import { setDriverState, standInDriver } from '../support/gpus/stand-in-driver.ts';
import { sharedTempFolder } from '../support/vitest/shared-temp-folder.ts';

const realPython = process.env['ARPEGGIO_TEST_GPU_PYTHON'];

export const isRealGpu = realPython !== undefined;

/** Options of `startLaunched`. A TypeScript worker needs only `env`. */
export interface GpuMachine {
  readonly python: string;
  readonly env: Readonly<Record<string, string>>;
}

/** `requirements` are installed only for the stand-ins. */
export async function gpuMachine(requirements = withGreenPools): Promise<GpuMachine> {
  if (realPython !== undefined) return { python: realPython, env: {} };
  const [python, driver] = await Promise.all([celeryPython({ requirements }), standInDriver()]);
  const state = join(sharedTempFolder(), `driver-${randomUUID()}`);
  setDriverState(state, {});
  const env = {
    GPU_STAND_IN: state,
    LD_LIBRARY_PATH: join(driver, 'lib64'),
    PYTHONPATH: [process.env['PYTHONPATH'], join(import.meta.dirname, 'stand-in')].join(delimiter),
  };
  return { python, env };
}
