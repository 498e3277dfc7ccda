import { expect, test } from 'vitest';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import { asChildCanvas, buildWorkflow } from '#operator/canvas-intake/canvas-workflow.ts';
import { WorkflowAdmission } from '#operator/controllers/workflow/workflow-admission.ts';
import { planWorkflow } from '#operator/controllers/workflow/workflow-plan.ts';
import { CountingReflector } from '../../../support/fixtures/fake-reflectors.ts';
import { canvasParseContext } from '../../../support/runs/sent-canvas.ts';
import { emptyCanvasRunRegistry } from '../../../support/fixtures/empty-canvas-runs.ts';

const workflow = (name: string, status: object = {}, resourceVersion = '1') =>
  ({ metadata: { namespace: 'a', name, uid: name, resourceVersion }, spec: {}, status }) as Workflow;

function outlineOf(spec: object) {
  const planned = planWorkflow({ ...workflow('any'), spec });
  if (!planned.ok || planned.value.outline === undefined) throw new Error('the spec has no run');
  return planned.value.outline;
}

const small = outlineOf({ task: 'a' });

/** The run `first` takes all the room, and `next` asks for some. */
function fullOperator(isInRedis = false) {
  const workflows = new CountingReflector<Workflow>(() => []);
  const woken: string[] = [];
  const deps = {
    config: { memoryBytes: 30_000 },
    reflectors: { workflows },
    canvasRuns: emptyCanvasRunRegistry(workflows),
  };
  const admission = new WorkflowAdmission(deps as never, (key) => woken.push(key));
  workflows.subscribe(({ key }) => admission.onWorkflowChange(key));
  workflows.put(workflow('first', { home: {} }));
  workflows.put(workflow('next'));
  return { workflows, admission, woken, wait: admission.waitOf(workflow('next'), small, { has: () => isInRedis }) };
}

test.each(['has ended', 'was deleted'])(
  "a Workflow that %s counts against the operator's memory budget until the operator has stopped processing it",
  (how) => {
    const { workflows, admission, woken, wait } = fullOperator();
    if (how === 'has ended') workflows.put(workflow('first', { home: {}, finishedAt: 'now' }, '2'));
    else workflows.remove(workflow('first'));
    expect([wait?.reason, woken]).toEqual(['OperatorFull', []]);
    admission.release('a/first');
    expect(woken).toEqual(['a/next']);
  },
);

test("a Workflow that only waits for a signal frees its share of the operator's memory budget, and takes it again when it continues", () => {
  const { workflows, admission, woken } = fullOperator();
  admission.setIdle('a/first', true);
  workflows.put(workflow('first', { home: {}, state: 'WaitingForSignal' }, '2'));
  expect(woken).toEqual(['a/next']);
  workflows.remove(workflow('next'));
  admission.release('a/next');
  admission.setIdle('a/first', false);
  workflows.put(workflow('third'));
  expect(admission.waitOf(workflow('third'), small, { has: () => false })?.reason).toBe('OperatorFull');
});

test("a Workflow that waits for its broker connection keeps its share of the operator's memory budget", () => {
  const { admission, woken } = fullOperator();
  admission.release('a/first');
  expect(woken).toEqual([]);
});

test("a new leader at once resumes a workflow run that the previous leader had started, even if the operator's memory budget is used up", () => {
  expect(fullOperator(true).wait).toBeUndefined();
});

test('when one Workflow with a large map frees operator memory, only one of the waiting Workflows with equally large maps starts', () => {
  const workflows = new CountingReflector<Workflow>(() => []);
  const woken: string[] = [];
  const deps = {
    config: { memoryBytes: 2 ** 25 },
    reflectors: { workflows },
    canvasRuns: emptyCanvasRunRegistry(workflows),
  };
  const admission = new WorkflowAdmission(deps as never, (key) => woken.push(key));
  const wide = outlineOf({ map: { task: 'a', range: 100_000 } });
  const waits = Array.from({ length: 8 }, (_, index) => {
    workflows.put(workflow(`map-${index}`));
    return admission.waitOf(workflow(`map-${index}`), wide, { has: () => false });
  });
  admission.release('a/map-0');
  expect([waits.filter((wait) => wait === undefined).length, woken]).toEqual([4, ['a/map-4']]);
});

const polling = { repeat: { body: { task: 'poll' }, maxTimes: 10_000 } };

// Such a run has 1,980,000 state slots, which were measured to take 32 MB.
test.each([
  ['the spec', { map: { range: 99, each: polling } }, 0],
  ['a result', { chain: [{ task: 'list' }, { map: { each: polling } }] }, 1_980_000],
])(
  "the possible iterations of loops inside a map count against the operator's memory budget when the map's size comes from %s",
  (_, spec, slots) => {
    const workflows = new CountingReflector<Workflow>(() => []);
    const deps = {
      config: { memoryBytes: 2 ** 30 },
      reflectors: { workflows },
      canvasRuns: emptyCanvasRunRegistry(workflows),
    };
    const admission = new WorkflowAdmission(deps as never, () => undefined);
    const started = Array.from({ length: 40 }, (_each, index) => `run-${index}`).filter((name) => {
      workflows.put(workflow(name));
      if (admission.waitOf(workflow(name), outlineOf(spec), { has: () => false }) !== undefined) return false;
      workflows.put(workflow(name, { home: {} }, '2'));
      admission.countSlots(`a/${name}`, slots);
      return true;
    });
    expect(started).toHaveLength(11);
  },
);

test('the size estimate of a Workflow that waits for operator memory is reused until the Workflow changes or starts', () => {
  const { workflows, admission } = fullOperator();
  const next = workflow('next');
  const changed = (metadata: object) => ({ ...next, metadata: { ...next.metadata, ...metadata } });
  const known = [next, changed({ generation: 2 }), changed({ uid: 'other' })];
  expect(known.map((each) => admission.waitingOutlineOf(each))).toEqual([small, undefined, undefined]);
  workflows.remove(workflow('first'));
  admission.release('a/first');
  expect(admission.waitingOutlineOf(next)).toBeUndefined();
});

test("a canvas that a running task sends starts even if other canvases use the operator's whole memory budget", () => {
  const { workflows, admission } = fullOperator();
  const reasonOf = (id: string, isInner: boolean): string | undefined => {
    const built = buildWorkflow(
      { id, headers: new Map(), ignoreResult: false },
      { spec: {}, bytes: 0 },
      canvasParseContext.queue,
    );
    const { metadata } = isInner ? asChildCanvas(built) : built;
    const canvas = { ...built, metadata: { ...metadata, uid: id, resourceVersion: '1' } } as Workflow;
    workflows.put(canvas);
    return admission.waitOf(canvas, small, { has: () => false })?.reason;
  };
  expect([reasonOf('outer', false), reasonOf('other', false)]).toEqual([undefined, 'OperatorFull']);
  expect(reasonOf('inner', true)).toBeUndefined();
});
