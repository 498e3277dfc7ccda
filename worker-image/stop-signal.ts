// Catches the signal that tells the worker to drain and exit. It is imported before all other modules, so that an early
// signal is not missed.
import { existsSync, rmSync } from 'node:fs';
import { gpuSettingsOf, useGkeDriver } from './gpus/driver-library.ts';
import { restartBelowShell } from './init-process.ts';

// Both replace the process, which would lose a signal that a listener has not handled yet.
const gpus = gpuSettingsOf(process.env);
if (gpus !== undefined) useGkeDriver(gpus);
const marker = process.env['ARPEGGIO_STOP_MARKER'];
if (marker !== undefined) restartBelowShell();

/**
 * Resolves at the first SIGTERM or SIGINT since this module was loaded. An earlier signal ends the process, with one
 * exception: the kernel does not deliver it to PID 1 of a container (pid_namespaces(7)). The worker would then keep
 * claiming tasks in a pod that was asked to stop. To avoid that, the containers in a pod of a WorkerPool share one
 * process namespace, or else a hook creates a marker file (`operator/desired/stop-marker.ts`).
 */
export const stopSignal: Promise<'SIGTERM' | 'SIGINT'> = new Promise((resolve) => {
  for (const signal of ['SIGTERM', 'SIGINT'] as const) process.once(signal, () => resolve(signal));
  if (marker !== undefined && existsSync(marker)) resolve('SIGTERM');
});

// After a failed liveness probe, the next container has the same /tmp.
if (marker !== undefined) void stopSignal.then(() => rmSync(marker, { force: true }));

/** Makes this process stop as if the kubelet had asked it to. */
export function requestShutdown(): void {
  process.kill(process.pid, 'SIGTERM');
}
