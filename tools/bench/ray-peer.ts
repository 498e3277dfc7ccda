// Runs the stages of the row `pipeline` with Ray Data, so that the benchmark can compare a map of chains with it.
import { once } from 'node:events';
import { mkdtempDisposable, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { startBoundProcess } from '../../test/support/processes/bound-process.ts';
import { pythonWith } from '../../test/support/python/venv.ts';
import type { BenchOptions } from './bench-options.ts';

/** Ray must report nothing, and use only this machine's loopback address. */
const offline = { RAY_USAGE_STATS_ENABLED: '0', RAY_ENABLE_WINDOWS_OR_OSX_CLUSTER: '0' };

export interface RayPeer {
  readonly options: BenchOptions;
  /** Starts Ray, runs the job and stops Ray, which is never idle. Resolves to the seconds of the job alone. */
  secondsFor(items: number, decoders: number): Promise<number>;
  stop(): Promise<void>;
}

/** Ray has no build for Python 3.15, and imports `typing_extensions` without requiring it. */
export function installRay(): Promise<string> {
  return pythonWith(['ray[data]==2.61.0', 'typing_extensions==4.16.0'], '3.14');
}

export async function startRayPeer(options: BenchOptions): Promise<RayPeer> {
  const python = await installRay();
  const secondsFor = async (items: number, decoders: number): Promise<number> => {
    await using folder = await mkdtempDisposable(join(tmpdir(), 'ray-'));
    // Without this file, Ray queries the metadata services of clouds even when its usage statistics are off.
    await writeFile(join(folder.path, 'ray_bootstrap_config.yaml'), '{}');
    const env = { ...offline, HOME: folder.path };
    const cwd = join(import.meta.dirname, 'pipeline');
    const job = startBoundProcess([python, '-B', 'ray_job.py', `${items}`, `${decoders}`, folder.path], { cwd, env });
    await once(job.child, 'close');
    const seconds = /^seconds: (\S+)$/m.exec(job.output())?.[1];
    if (seconds === undefined) throw new Error(`Ray Data has failed: ${job.output()}`);
    return Number(seconds);
  };
  return { options, secondsFor, stop: () => Promise.resolve() };
}
