import type { WorkflowStatus } from '#core/resources/workflow/workflow-status.ts';
import { statusOf } from '#core/runs/workflow/status/status.ts';
import type { RunDriver } from '#operator/engine/driver/run-driver.ts';
import { reportOf } from '#operator/engine/driver/run-report.ts';
import type { RunEngine } from '#operator/engine/run-engine.ts';
import { RunWorld } from './run-world.ts';

/** Runs with names, which share one engine and one cache. */
export class CacheWorld extends RunWorld {
  start(engine: RunEngine, name: string, spec: object, settings: object = {}): Promise<RunDriver> {
    const uid = `${name.repeat(8)}-bbbb-4000-8000-000000000000`;
    this.settings = {
      suspended: false,
      cancel: false,
      retryFailed: 0,
      run: { name, namespace: 'n', uid },
      ...settings,
    };
    return this.begin(engine, spec, uid);
  }
}

export async function opened() {
  const world = new CacheWorld();
  return { world, engine: await world.engine() };
}

export function shown(driver: RunDriver, previous?: WorkflowStatus) {
  const timeText = (ms: number): string => new Date(ms).toISOString();
  return statusOf(reportOf(driver), { generation: 1, nowMs: 0, timeText, previous, showResult: true });
}
