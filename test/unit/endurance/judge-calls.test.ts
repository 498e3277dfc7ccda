import { describe, expect, test } from 'vitest';
import {
  canvasesOf,
  prerequisitesOf,
  specOf,
  type Canvas,
  type Step,
} from '../../../tools/endurance/celery/canvases.ts';
import { readCalls } from '../../../tools/endurance/celery/journal.ts';
import { checkCalls, type ObservedCalls } from '../../../tools/endurance/celery/check-calls.ts';
import { parseWorkflowSpec } from '#core/runs/canvas/parse-workflow-spec.ts';
import { SeededRandom } from '../../../tools/simulation/kernel/seeded-random.ts';

const stepOf = (key: string, queue = 'python'): Step => ({ task: 'work', key, queue, hold: 0 });
const chain: Canvas = { name: 'c', sender: 'Client', kind: 'chain', steps: [stepOf('a'), stepOf('b')], afterMs: 0 };
const workflow: Canvas = { ...chain, sender: 'Workflow' };

function judged(canvas: Canvas, lines: readonly string[], seen: Partial<ObservedCalls> = {}) {
  const nothing = {
    deaths: new Map(),
    outages: [],
    sent: new Map(),
    operatorDeaths: [],
  };
  return checkCalls({ ...nothing, canvases: [canvas], calls: readCalls(lines.join('\n')), ...seen });
}

const whole = ['began a p.1 0', 'ended a p.1 10', 'began b p.1 20', 'ended b p.1 30'];

describe("the endurance test's check of task executions", () => {
  test('passes if every task finished on its first execution', () => {
    expect(judged(workflow, whole)).toEqual({ ended: 2, explained: 0, unsent: 0, faults: [] });
  });

  test.each([
    { why: 'died while the task ran', lines: ['began a p.1 0', 'began a q.1 900'], diedMs: 500, explained: 1 },
    {
      why: 'died just after it',
      lines: ['began a p.1 0', 'ended a p.1 10', 'began a q.1 900'],
      diedMs: 50,
      explained: 1,
    },
    {
      why: 'died long after it',
      lines: ['began a p.1 0', 'ended a p.1 10', 'began a q.1 9000'],
      diedMs: 8_000,
      explained: 0,
    },
  ])(
    "accepts a repeated task only if its worker's death explains the repeat: it accepts $explained repeats if the worker $why",
    ({ lines, diedMs, explained }) => {
      const found = judged(workflow, [...lines, ...whole.slice(1)], { deaths: new Map([['p.1', diedMs]]) });
      expect([found.explained, found.faults.length]).toEqual([explained, 1 - explained]);
    },
  );

  test('accepts that a task runs twice on Celery workers if the operator was killed just after sending it', () => {
    const lines = [...whole, 'began b q.1 30000', 'ended b q.1 30010'];
    expect(judged(workflow, lines, { operatorDeaths: [15] })).toMatchObject({ explained: 1, faults: [] });
    expect(judged(workflow, lines, { operatorDeaths: [5] }).faults).toHaveLength(1);
  });

  test("accepts that a task in a Celery client's chord runs twice only if a connection outage occurred while the task ran", () => {
    const chord: Canvas = { ...chain, kind: 'chord', steps: [stepOf('a'), stepOf('z'), stepOf('b')] };
    const lines = [...whole, 'began z p.1 0', 'ended z p.1 5', 'began a p.1 900', 'ended a p.1 910'];
    expect(judged(chord, lines, { outages: [{ fromMs: 1, toMs: 2 }] })).toMatchObject({ explained: 1, faults: [] });
    expect(judged(chord, lines).faults).toHaveLength(1);
  });

  test('fails if a task of a Workflow is lost', () => {
    expect(judged(workflow, whole.slice(0, 2)).faults).toEqual(['b is lost: []']);
  });

  test('fails if a task from a Celery client is lost, and counts the later tasks of its chain as never sent', () => {
    expect(judged(chain, [])).toMatchObject({ unsent: 1, faults: ['a is lost: []'] });
    expect(judged(chain, ['began a p.1 0']).faults).toHaveLength(1);
    expect(judged({ ...chain, steps: [stepOf('a', 'node')] }, []).faults).toHaveLength(1);
  });
});

test("the endurance test's generated load has the requested number of tasks, half of them in valid Workflows", () => {
  const canvases = canvasesOf({ tasks: 500, lengthMs: 1_000, queues: ['python', 'node'] }, new SeededRandom(1, 'load'));
  expect(canvases.flatMap(({ steps }) => steps)).toHaveLength(500);
  const workflows = canvases.filter(({ sender }) => sender === 'Workflow');
  expect(workflows.flatMap(({ steps }) => steps).length).toBeGreaterThan(230);
  expect(workflows.filter((each) => !parseWorkflowSpec(specOf(each)).ok)).toEqual([]);
  const chord = canvases.find(({ kind }) => kind === 'chord')!;
  expect(prerequisitesOf(chord, chord.steps.at(-1)!)).toEqual(chord.steps.slice(0, -1));
});
