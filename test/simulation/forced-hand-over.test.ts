import { describe, expect, test } from 'vitest';
import { RunHistory } from '#operator/history/run-history.ts';
import { replaced } from '../../tools/simulation/replaced.ts';
import { courseOf, type Force, type Setting } from '../../tools/simulation/sent/forced-hand-over.ts';

const rows: readonly (readonly [name: string, setting: Setting, ...more: Force[]])[] = [
  ['a chain', { shape: 'chain' }, 'LeavesAndDies', 'RedisFull'],
  ['a chain with given ids that fails', { shape: 'chain', givesIds: true, fails: true }],
  ['a group whose tasks tell their start', { shape: 'group', tellsStart: true }],
  ['a group that fails, through an outbox', { shape: 'group', fails: true, isElsewhere: true }, 'LeavesAndDies'],
  ['a chord, through an outbox', { shape: 'chord', isElsewhere: true }, 'LeavesAndDies'],
  ['a chord with given ids, for Celery', { shape: 'chord', givesIds: true, isCelery: true }, 'RedisFull'],
  ['a chord with given ids that fails', { shape: 'chord', givesIds: true, fails: true }],
  ['a chain with a link', { shape: 'handlers' }],
  ['a chain with an errback', { shape: 'handlers', givesIds: true, fails: true }, 'LeavesAndDies'],
  ['a chain with a countdown', { shape: 'countdown' }, 'LeavesAndDies'],
  ['a chain whose task asks for a retry', { shape: 'retry', givesIds: true }],
];

describe('a small run ends as the engine alone would end it, wherever it is handed over', () => {
  test.for(rows)('%s', async ([, setting, ...more]) => {
    const [engine, loop] = [await courseOf(setting, 'Engine'), await courseOf(setting, 'Loop')];
    expect(engine).toMatchObject({ violation: undefined, points: [], wasHandedOver: false });
    expect(engine.outcome).toMatchObject({ status: { state: setting.fails ? 'Failed' : 'Succeeded' }, pastRuns: [{}] });
    expect(loop).toMatchObject({ violation: undefined, wasHandedOver: setting.fails === true });
    expect(loop.outcome).toEqual(engine.outcome);
    for (const moment of ['"New"', '"isAhead":true', '"heard"', setting.isElsewhere ? '"Leaving"' : '"Live"'])
      expect(loop.points.join()).toContain(moment);

    for (const force of ['Leaves', ...more] as const) {
      const handedOverAt: string[] = [];
      for (const [at, point] of loop.points.entries()) {
        const { violation, outcome, wasHandedOver, hasDied } = await courseOf(setting, { force, at });
        expect(violation, `${force} at ${point}`).toBeUndefined();
        expect(outcome, `${force} at ${point}`).toEqual(engine.outcome);
        if (wasHandedOver && hasDied === (force === 'LeavesAndDies')) handedOverAt.push(point);
      }
      // A run whose end is being told leaves only if that fails. One whose record has gone is the engine's already.
      const mayLeave = loop.points.filter((point) => /"New"|"Live".*"stored"/.test(point));
      if (force === 'RedisFull') expect(handedOverAt.join()).toContain('"Concluding"');
      else expect(handedOverAt).toEqual(expect.arrayContaining(mayLeave));
    }
  });

  test('a loop that breaks no promise and leaves something else behind is found', async () => {
    const setting: Setting = { shape: 'chain' };
    const forgetful = () => replaced(RunHistory.prototype, 'addAll', () => () => Promise.resolve());
    const [engine, loop] = [await courseOf(setting, 'Engine'), await courseOf(setting, 'Loop', forgetful)];
    expect(loop.violation).toBeUndefined();
    expect(loop.outcome).not.toEqual(engine.outcome);
  });
});
