import { describe, expect, test } from 'vitest';
import type { WorkflowStatus } from '#core/resources/workflow/workflow-status.ts';
import { hasEnded, emptyObservation, type Observation, type SeenPod } from '../../../tools/demo/observation.ts';
import { checkExpectations, exampleExpectations } from '../../../tools/demo/expectations.ts';

function seeing(workflow: string, status: WorkflowStatus, pods: Record<string, SeenPod> = {}): Observation {
  return { ...emptyObservation, workflows: new Map([[workflow, status]]), pods: new Map(Object.entries(pods)) };
}
const handled = (kind: 'Link' | 'LinkError' | 'Finally', task: string, state: string) => [
  { kind, path: 'spec', task, state },
];
const trained = { state: 'Succeeded', result: { r2: 0.98, trainedBy: 'gpu-1' } };

describe("the demo's check that the example workflows gave their expected results", () => {
  test.each<{ why: string; seen: Observation; kept: string[] }>([
    { why: 'fails if nothing was observed', seen: emptyObservation, kept: [] },
    {
      why: 'is only half met by a trained model whose node is unknown',
      seen: seeing('ml-pipeline', trained),
      kept: ['Succeeded, with a model that explains its data'],
    },
    {
      why: 'is met if the model was trained on the node with the GPU',
      seen: seeing('ml-pipeline', trained, { 'gpu-1': { pool: 'gpu', node: 'gpu' } }),
      kept: ['Succeeded, with a model that explains its data', 'trained on gpu, by a pod of the pool gpu'],
    },
    {
      why: 'is not met if the model was trained on another node',
      seen: seeing('ml-pipeline', trained, { 'gpu-1': { pool: 'gpu', node: 'cpu' } }),
      kept: ['Succeeded, with a model that explains its data'],
    },
    { why: 'fails for a wrong sum', seen: seeing('sum-of-squares', { state: 'Succeeded', result: 384 }), kept: [] },
    {
      why: 'accepts an expected failure whose errback ran',
      seen: seeing('risky-division', { state: 'Failed', handlers: handled('LinkError', 'on_fail', 'Succeeded') }),
      kept: ['Failed as it should, and its errback ran'],
    },
    {
      why: 'rejects an expected failure whose errback failed',
      seen: seeing('risky-division', { state: 'Failed', handlers: handled('LinkError', 'on_fail', 'Failed') }),
      kept: [],
    },
    {
      why: 'rejects a success where a failure was expected',
      seen: seeing('risky-division', { state: 'Succeeded', handlers: handled('LinkError', 'on_fail', 'Succeeded') }),
      kept: [],
    },
    {
      why: 'rejects a step that ran although its condition should be false',
      seen: seeing('conditional', {
        state: 'Succeeded',
        result: { owner: 'nobody' },
        steps: [{ id: 1, path: 'spec.chain[2]', task: 'split_batch', state: 'Succeeded' }],
      }),
      kept: [],
    },
    {
      why: 'rejects a delayed step that ran early',
      seen: seeing('scheduled', { state: 'Succeeded', result: { waitedMs: 4_999 } }),
      kept: [],
    },
    {
      why: 'accepts a delayed step that ran on time',
      seen: seeing('scheduled', { state: 'Succeeded', result: { waitedMs: 5_040 } }),
      kept: ['Succeeded, five seconds after its clock was started'],
    },
    {
      why: 'rejects an order that was not cancelled and retried first',
      seen: seeing('steered', { state: 'Succeeded', round: 0, result: { ordered: 26 } }),
      kept: [],
    },
  ])('passes only for the expected outcome of each example: it $why', ({ seen, kept }) => {
    const verdicts = checkExpectations(exampleExpectations(['gpu']), seen);
    expect(verdicts.filter((verdict) => verdict.kept).map(({ says }) => says)).toEqual(kept);
  });

  test.each([
    { status: undefined, over: false },
    { status: {}, over: false },
    { status: withSucceeded('Unknown'), over: false },
    { status: withSucceeded('True'), over: true },
    { status: withSucceeded('False'), over: true },
  ])('treats a run as ended only when its Succeeded condition is True or False: $over', ({ status, over }) =>
    expect(hasEnded(status)).toBe(over),
  );
});

function withSucceeded(status: 'True' | 'False' | 'Unknown'): WorkflowStatus {
  const lastTransitionTime = '2026-11-21T12:00:00Z';
  return { conditions: [{ type: 'Succeeded', status, reason: 'Running', message: '', lastTransitionTime }] };
}
