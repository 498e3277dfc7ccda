// Builds the stand-in for NVIDIA's driver (`driver.c`), and NVIDIA's real device plugin. `go.mod` pins the plugin, and
// the module whose `nvml.h` the stand-in is compiled against.
import { copyFileSync, mkdirSync, renameSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { cachedInstall } from '../../../tools/cluster/cached-install.ts';
import { runCommand } from '../../../tools/cluster/command.ts';

const sources = import.meta.dirname;
const pins = ['go.mod', 'go.sum'].map((file) => join(sources, file));
const needs = { program: 'go', from: 'https://go.dev/dl' };
const version = '570.133.20';

/**
 * Resolves to a folder with the layout of GKE's `/usr/local/nvidia`: the libraries in `lib64` support CUDA 12.8.
 * `compat` has a forward-compatibility package for CUDA 13.
 */
export function standInDriver(): Promise<string> {
  const driver = join(sources, 'driver.c');
  return cachedInstall({
    name: 'stand-in-driver',
    files: [...pins, driver],
    needs,
    install: async (folder) => {
      const module = await runCommand('go', ['mod', 'download', '-json', 'github.com/NVIDIA/go-nvml'], {
        cwd: sources,
      });
      const headers = join((JSON.parse(module) as { Dir: string }).Dir, 'pkg/nvml');
      const compile = (...args: string[]) => runCommand('cc', ['-Wall', '-Werror', `-I${headers}`, ...args]);
      for (const name of ['lib64', 'compat']) {
        rmSync(join(folder, name), { recursive: true, force: true });
        mkdirSync(join(folder, name));
      }
      for (const name of ['libcuda.so', 'libnvidia-ml.so']) {
        const path = join(folder, 'lib64', name);
        await compile(
          '-shared',
          '-fPIC',
          '-DCUDA_VERSION=12080',
          `-Wl,-soname,${name}.1`,
          '-o',
          `${path}.${version}`,
          driver,
        );
        symlinkSync(`${name}.${version}`, `${path}.1`);
      }
      await compile('-shared', '-fPIC', '-DCUDA_VERSION=13000', '-o', join(folder, 'compat/libcuda.so.1'), driver);
    },
  });
}

/** Resolves to the path of the program. The first build takes minutes. */
export async function nvidiaDevicePlugin(): Promise<string> {
  const program = 'github.com/NVIDIA/k8s-device-plugin/cmd/nvidia-device-plugin';
  const folder = await cachedInstall({
    name: 'nvidia-device-plugin',
    files: pins,
    needs,
    install: (into) => {
      for (const pin of pins) copyFileSync(pin, join(into, basename(pin)));
      const args = ['build', '-buildvcs=false', '-ldflags', '-s -w', program];
      return runCommand('go', args, { cwd: into, env: { CGO_ENABLED: '1' }, timeoutMs: 3_600_000 });
    },
  });
  return join(folder, 'nvidia-device-plugin');
}

/** A code of CUDA or NVML, or what the call does instead of returning. */
type Behaviour = number | 'Hang' | 'Crash';

export interface StandInGpu {
  readonly percent?: number;
  readonly mebibytes?: number;
  /** NVML's answer to every query of this GPU. */
  readonly code?: number;
  readonly migDevices?: number;
  readonly processes?: number;
  /** The event that the device plugin gets. */
  readonly xid?: number;
}

export interface DriverState {
  readonly cuda?: Behaviour;
  readonly nvml?: Behaviour;
  /** Default: one idle GPU. */
  readonly gpus?: readonly StandInGpu[];
}

export const fallenOffTheBus: StandInGpu = { code: 15, xid: 79 };

export const needsReset: StandInGpu = { code: 16 };
/** Stays listed, without a utilization or a temperature. */
export const withoutReadings: StandInGpu = { code: 3 };

export function uuidOfGpu(index: number): string {
  return `GPU-00000000-0000-0000-0000-00000000000${index}`;
}

/** Sets what the stand-in answers to every process whose variable `GPU_STAND_IN` names this file. */
export function setDriverState(path: string, { cuda = 0, nvml = 0, gpus = [{}] }: DriverState): void {
  const codeOf = (behaviour: Behaviour) =>
    typeof behaviour === 'number' ? behaviour : { Hang: -1, Crash: -2 }[behaviour];
  const lines = gpus.map(({ percent = 0, mebibytes = 0, code = 0, migDevices = 0, processes = 0, xid = 0 }, index) =>
    [uuidOfGpu(index), percent, mebibytes, code, migDevices, processes, xid].join(' '),
  );
  writeFileSync(`${path}.next`, [`${codeOf(cuda)} ${codeOf(nvml)}`, ...lines, ''].join('\n'));
  renameSync(`${path}.next`, path);
}
