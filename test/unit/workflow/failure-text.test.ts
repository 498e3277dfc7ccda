import { describe, expect, test } from 'vitest';
import type { StepFailure } from '#core/resources/workflow/workflow-status.ts';
import { describeStepFailure } from '#core/runs/workflow/status/failure-text.ts';

const at = { step: 1, path: 'spec.chain[0]', task: 'load' };

describe("the message in a Workflow's status condition for a failed step", () => {
  test.each<{ why: string; failure: StepFailure; says: string }>([
    {
      why: 'its path, its task and the error',
      failure: { ...at, type: 'ValueError', message: 'no such bucket' },
      says: 'spec.chain[0]: task load failed with ValueError: no such bucket',
    },
    {
      why: 'no more than the type of an error without a message',
      failure: { ...at, type: 'AssertionError', message: '' },
      says: 'spec.chain[0]: task load failed with AssertionError',
    },
    {
      why: 'its name before its task, and the item of a map',
      failure: { ...at, name: 'fetch', member: 3, item: 3, type: 'ValueError', message: 'no such bucket' },
      says: 'spec.chain[0]: fetch, task load for item 3 failed with ValueError: no such bucket',
    },
    {
      why: 'the items of a chunk, of which it is not known which one failed',
      failure: { ...at, member: 1, item: 3, items: 3, type: 'ValueError', message: 'no such bucket' },
      says: 'spec.chain[0]: task load for items 3 to 5 failed with ValueError: no such bucket',
    },
    {
      why: 'the path only once for an element that failed itself',
      failure: { step: 1, path: 'spec.chain[1]', name: 'all', type: 'NotAList', message: 'spec.chain[1]: it is 3' },
      says: 'spec.chain[1]: all failed with NotAList: it is 3',
    },
    {
      why: 'how many attempts there were',
      failure: { ...at, attempt: 2, type: 'ValueError', message: 'no such bucket' },
      says: 'spec.chain[0]: task load failed with ValueError (attempt 3): no such bucket',
    },
    {
      why: "Celery's name for a task that no worker has, and what to look at",
      failure: { ...at, type: 'NotRegistered', message: 'load' },
      says: "spec.chain[0]: task load failed with NotRegistered: the task is not registered in the worker that received it; is the module of load in the pool's image? Celery task names include the module, such as tasks.load",
    },
    {
      why: 'the pool that took a task which it does not know',
      failure: { ...at, task: 'shop.load', type: 'NotRegistered', pool: 'blog' },
      says: "spec.chain[0]: task shop.load failed with NotRegistered: a worker of WorkerPool blog took the task, and has not registered it; is the module of shop.load in that pool's image, or is the task meant for another pool on the same queue?",
    },
    {
      why: 'nothing about modules for a name that contains one',
      failure: { ...at, task: 'shop.load', type: 'NotRegistered', message: 'shop.load' },
      says: "spec.chain[0]: task shop.load failed with NotRegistered: the task is not registered in the worker that received it; is the module of shop.load in the pool's image?",
    },
    {
      why: "the operator's own message for a limit that no worker enforced",
      failure: { ...at, type: 'TimeLimitExceeded', message: 'spec.chain[0]: ran longer than its timeLimit of 3 s' },
      says: 'spec.chain[0]: task load failed with TimeLimitExceeded: ran longer than its timeLimit of 3 s',
    },
  ])('says which step failed and why: it gives $why', ({ failure, says }) => {
    expect(describeStepFailure(failure)).toBe(says);
  });
});
