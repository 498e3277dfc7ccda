import { beforeAll, expect, test } from 'vitest';
import type { Observation } from '../../tools/demo/observation.ts';
import { checkExpectations, exampleExpectations } from '../../tools/demo/expectations.ts';
import { applyPools, applyWorkflows, watchWorkflows } from '../../tools/demo/run-examples.ts';
import { Steering } from '../../tools/demo/steering.ts';
import type { EffectsLab } from './effects-lab.ts';
import { expectNoBadFinding } from './doctor-findings.ts';

/** The examples of the demo, in real pods. */
export function testExamples(examples: EffectsLab): void {
  let seen: Observation;
  beforeAll(async () => {
    const { stage, namespace } = examples;
    await applyPools(stage.kubectl, namespace);
    await applyWorkflows(stage.kubectl, namespace);
    seen = await watchWorkflows(stage.kubectl, namespace, {
      withinMs: 480_000,
      tell: () => undefined,
      steering: new Steering(stage.kubectl, namespace),
    });
  });

  test('every example gives its documented result, on pools that start from zero pods', () => {
    const verdicts = checkExpectations(exampleExpectations(['gpu']), seen);
    const broken = verdicts.filter(({ kept }) => !kept);
    expect(
      broken.map(({ workflow, says }) => `${workflow}: ${says} (${JSON.stringify(seen.workflows.get(workflow))})`),
    ).toEqual([]);
    expect(verdicts.length).toBeGreaterThan(5);
  });

  test("every successful step of the example Workflows needed only one attempt, and has its result in Celery's result backend", async () => {
    const steps = [...seen.workflows].flatMap(([name, { steps: of = [] }]) => of.map((each) => ({ name, ...each })));
    // A map is one row; the ids of its members are not shown.
    const tasks = steps.filter(({ taskId, state }) => taskId !== undefined && state === 'Succeeded');
    expect(tasks.length).toBeGreaterThan(20);
    expect(tasks.filter(({ attempt = 0 }) => attempt > 0)).toEqual([]);
    for (const { taskId } of tasks) expect((await examples.resultOf(taskId))?.status).toBe('SUCCESS');
  });

  test("`kubectl arpeggio doctor` finds no serious problem in the examples' setup", () =>
    expectNoBadFinding(examples.stage.cluster, examples.namespace));

  test('the errback of the risky-division example receives the failed task and its error', async () => {
    const { failures = [], handlers = [] } = seen.workflows.get('risky-division') ?? {};
    const failed = failures[0]?.taskId;
    const told = await examples.resultOf(handlers.find(({ task }) => task === 'on_fail')?.taskId);
    expect(failures[0]).toMatchObject({ task: 'divide', type: 'ZeroDivisionError', message: 'division by zero' });
    expect(told?.result).toBe(`divide ${failed ?? 'unknown'} failed with ZeroDivisionError: division by zero`);
  });

  test("the image example's clean-up task is told that the Workflow succeeded, and removes the files that the other tasks left", async () => {
    const { handlers = [] } = seen.workflows.get('image-thumbnail') ?? {};
    const told = await examples.resultOf(handlers.find(({ task }) => task === 'clean_up')?.taskId);
    expect(told?.result).toEqual({ removed: 2, after: 'Succeeded' });
  });
}
