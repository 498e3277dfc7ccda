import { expect, test } from 'vitest';
import { chooseStorage, usesWorkflowQuota } from '#core/runs/from-celery/choose-storage.ts';

const plain = {
  workflowAfter: undefined,
  isTooLarge: false,
  isOffloaded: false,
  usesTemplate: false,
  hasLimit: false,
  hasWorkflowQuota: true,
  hasSealKey: true,
};

test.each([
  [{}, 'Workflow', true],
  [{ isOffloaded: true }, 'PromotedAtStart', true],
  [{ hasWorkflowQuota: false }, 'AwaitingQuota', false],
  [{ workflowAfter: '10s' }, 'CanvasRun', false],
  [{ workflowAfter: '10s', isOffloaded: true }, 'CanvasRun', false],
  [{ workflowAfter: '10s', hasWorkflowQuota: false }, 'CanvasRun', false],
  [{ workflowAfter: '10s', usesTemplate: true }, 'Workflow', true],
  [{ workflowAfter: '10s', isTooLarge: true, isOffloaded: true }, 'PromotedAtStart', true],
  [{ workflowAfter: '10s', hasLimit: true, hasWorkflowQuota: false }, 'Workflow', true],
  [{ workflowAfter: '10s', hasLimit: true, isOffloaded: true }, 'PromotedAtStart', true],
  [{ workflowAfter: '10s', hasLimit: true, hasSealKey: false }, 'AwaitingQuota', false],
] as const)(
  'a canvas from a Celery client gets a Workflow object or stays only in Redis, depending on settings and quota (given %j: %s)',
  (facts, storage, usesQuota) => {
    expect(chooseStorage({ ...plain, ...facts })).toBe(storage);
    expect(usesWorkflowQuota(storage)).toBe(usesQuota);
  },
);
