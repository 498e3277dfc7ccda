import { describe, expect, test } from 'vitest';
import {
  runTakeover,
  OPERATOR_AWAY_MS,
  type TakeoverFault,
  type TakeoverSetting,
} from '../../tools/simulation/sent-canvases/forced-takeover.ts';

const always: readonly TakeoverFault[] = ['WorkersDie', 'Duplicate', 'TwoLeaders'];
const crashes: readonly TakeoverFault[] = ['CrashAfterFreeze', 'CrashAfterRestore', 'CrashAfterAdopt'];

const rows: readonly (readonly [name: string, setting: TakeoverSetting, ...faults: TakeoverFault[]])[] = [
  ['a chain', { shape: 'chain', sender: 'Client' }, 'None', ...always, ...crashes],
  ['a chain of one-trip steps', { shape: 'chain', sender: 'Client', hasOneTripSteps: true }, 'None', ...always],
  [
    'a chord',
    { shape: 'chord', sender: 'SendTask', hasClientTaskIds: true, isElsewhere: true },
    ...always,
    'WorkersStall',
  ],
  ['a group that fails', { shape: 'group', sender: 'Client', fails: true, reportsStarted: true }, 'WorkersDie'],
  ['a chain with a callback', { shape: 'handlers', sender: 'Client' }, 'None'],
  ['a chain whose errback the engine calls', { shape: 'handlers', sender: 'SendTask', fails: true }, 'WorkersDie'],
  [
    'a chain whose errback a worker calls',
    { shape: 'handlers', sender: 'ArpeggioCelery', fails: true },
    'None',
    'WorkersDie',
  ],
  [
    'a chord whose errback a worker calls',
    { shape: 'chord', sender: 'ArpeggioCelery', fails: true },
    'None',
    'WorkersDie',
  ],
  ['a chain with a countdown', { shape: 'countdown', sender: 'Client' }, 'None'],
  ['a chain whose task asks for a retry', { shape: 'retry', sender: 'SendTask', hasClientTaskIds: true }, 'None'],
];

describe('in simulation, a small canvas whose workers send each next step themselves', () => {
  test.for(rows)(
    'keeps every invariant at whichever point the operator takes over sending the steps: %s',
    async ([, setting, ...faults]) => {
      const { points, ...unforced } = await runTakeover(setting);
      expect(unforced).toMatchObject({ violation: undefined, wasTakenOver: setting.fails === true, struck: [] });
      const state = setting.fails ? 'Failed' : 'Succeeded';
      expect(points.length).toBeGreaterThan(6);
      const broken: string[] = [];
      for (const fault of faults) {
        const courses = [];
        for (const at of points.keys()) courses.push(await runTakeover(setting, { fault, at }));
        broken.push(
          ...courses.flatMap(({ violation }, at) => (violation ? `${fault} at ${points[at]}: ${violation}` : [])),
        );
        expect(new Set(courses.map((each) => each.state)), fault).toEqual(new Set([state]));
        const forced = courses.filter(
          ({ wasTakenOver, struck }) => wasTakenOver && struck.length === Number(fault !== 'None'),
        );
        // At the first point no message can come twice, and at the last ones the audit may finish the run first.
        expect(forced.length, fault).toBeGreaterThanOrEqual(points.length - 3);
      }
      expect(broken).toEqual([]);
    },
  );

  test('leaves one result for each task, and one for the whole canvas', async () => {
    expect(await runTakeover({ shape: 'chain', sender: 'Client', hasClientTaskIds: true })).toMatchObject({
      results: 4,
    });
  });

  test.for(['chain', 'chord'] as const)('finishes while no operator runs, if it is a %s', async (shape) => {
    const { violation, struck, tookMs } = await runTakeover(
      { shape, sender: 'Client' },
      { fault: 'NoOperator', at: 0 },
    );
    expect([violation, struck]).toEqual([undefined, ['OperatorCrash']]);
    expect(tookMs).toBeLessThan(OPERATOR_AWAY_MS / 10);
  });
});
