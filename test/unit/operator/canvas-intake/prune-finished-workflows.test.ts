import { expect, test } from 'vitest';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import { workflowsToPrune } from '#operator/canvas-intake/prune-finished-workflows.ts';

const ended = (name: string, second: number, spec: object = { ttlAfterFinished: '24h' }): Workflow =>
  ({
    metadata: { name, namespace: 'shop' },
    spec,
    status: { state: 'Succeeded', finishedAt: `2027-01-01T00:00:0${second}Z` },
  }) as unknown as Workflow;

test('when too many finished Workflows were created from Celery canvases, the oldest are deleted, except those that are marked to be kept', () => {
  const running = { ...ended('runs', 0), status: { state: 'Running' } } as unknown as Workflow;
  const all = [ended('new', 9), ended('old', 1), running, ended('kept', 0, {}), ended('older', 0), ended('newer', 8)];
  const names = (most: number): readonly string[] => workflowsToPrune(all, most).map(({ metadata }) => metadata.name);
  expect(names(4)).toEqual([]);
  expect(names(2)).toEqual(['older', 'old']);
  expect(names(0)).toEqual(['older', 'old', 'newer', 'new']);
});
