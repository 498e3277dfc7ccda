import { describe, expect, test } from 'vitest';
import { limits } from '#core/base/limits.ts';
import type { WorkflowStatus } from '#core/resources/workflow/workflow-status.ts';
import { fitStatus } from '#core/runs/workflow/status/fit-status.ts';

const long = 'ü'.repeat(500);
const steps = Array.from({ length: 100 }, (_, id) => ({ id, path: long, task: long, state: 'Waiting' }));
const failures = Array.from({ length: 20 }, (_, step) => ({ step, path: long, type: 'ValueError', message: long }));
const sizeOf = (status: WorkflowStatus): number => Buffer.byteLength(JSON.stringify(status));

describe('the status of a Workflow', () => {
  test('is unchanged while it is within the size limit', () => {
    const status: WorkflowStatus = { state: 'Running', steps: steps.slice(0, 3), failures };
    expect(fitStatus(status)).toBe(status);
  });

  test('drops entries of `steps` before entries of `failures` when it is too large, and keeps its counts and checkpoint', () => {
    const checkpoint = 'x'.repeat(8 * 1024);
    const status: WorkflowStatus = { state: 'Failed', done: 7, steps, failures, checkpoint };
    expect(sizeOf(status)).toBeGreaterThan(limits.statusBytes);
    const fitting = fitStatus(status);
    expect(sizeOf(fitting)).toBeLessThanOrEqual(limits.statusBytes);
    expect(fitting).toEqual({ ...status, steps: steps.slice(0, 6) });
  });

  test('fits the size limit however many tasks have failed', () => {
    const widest = 'ü'.repeat(4_000);
    const status: WorkflowStatus = { failures: failures.map((each) => ({ ...each, message: widest })), steps };
    const fitting = fitStatus(status);
    expect(sizeOf(fitting)).toBeLessThanOrEqual(limits.statusBytes);
    expect(fitting.failures?.length).toBeGreaterThan(0);
  });
});
