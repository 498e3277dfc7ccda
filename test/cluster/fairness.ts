import { test } from 'vitest';
import { patiently, poolOf, queueOf, type EffectsLab } from './effects-lab.ts';

/** Who is served first. These tests count tasks, not seconds, so they say the same on a slow machine. */
export function testFairness(lab: EffectsLab): void {
  test('two teams on one queue get equal shares, although one has four Workflows and the other has one', async ({
    expect,
  }) => {
    const run = 'teams';
    await lab.apply(queueOf('shared'));
    for (const [at, team] of ['many', 'many', 'many', 'many', 'single'].entries()) {
      const map = { task: 'mark', queue: 'shared', range: 1_000, kwargs: { run, step: team, holdMs: 200 } };
      await lab.applyCanvas(`${team}-${at}`, { map }, { 'arpeggio.dev/team': team });
    }
    const due = async (): Promise<number> => {
      const { waiting = 0, held = 0 } = await lab.queueStatus('shared');
      return waiting + held;
    };
    await expect.poll(due, patiently).toBe(5_000);
    await lab.apply(poolOf('shared', 'shared', { concurrency: 2, replicas: 1 }));

    // The first Workflow had filled the queue before the others came, and they catch up after that.
    const counted = (await lab.untilMarks(run, 450)).slice(150, 450);
    const share = counted.filter((team) => team === 'single').length / counted.length;
    // A fifth, if Workflows were served alike instead of teams.
    expect(share).toBeGreaterThan(0.4);
    expect(share).toBeLessThan(0.6);
  });

  test('a short chain does not wait behind thousands of slow tasks that another Workflow has sent to the same queue', async ({
    expect,
  }) => {
    const run = 'beside';
    const defaultQueue = 'busy';
    const mark = (step: string, holdMs = 0): object => ({ task: 'mark', kwargs: { run, step, holdMs } });
    await lab.apply(queueOf('busy'), poolOf('busy', 'busy', { concurrency: 2, replicas: 1 }));
    await lab.applyCanvas('later', { ...mark('later'), countdown: '1h', defaultQueue });
    await lab.applyCanvas('wide', { map: { ...mark('map', 1_000), range: 50_000 }, defaultQueue });
    await lab.untilMarks(run, 2);

    const chain = Array.from({ length: 10 }, () => mark('chain'));
    expect(await lab.run('short', { chain, defaultQueue })).toMatchObject({ state: 'Succeeded' });
    const marks = await lab.marksOf(run);
    const between = marks.slice(marks.indexOf('chain'), marks.lastIndexOf('chain')).filter((step) => step === 'map');
    // At the end of the queue, each of nine steps would wait for twenty tasks of the map.
    expect(between.length).toBeLessThan(120);

    const shown = async (): Promise<object> => {
      const lines = (await lab.kubectl('get', 'tq', 'busy', '-o', 'wide')).split('\n');
      const [titles = [], cells = []] = lines.map((line) => line.split(/ +/));
      return Object.fromEntries(titles.map((title, at) => [title, cells[at]]));
    };
    const like = (pattern: RegExp): unknown => expect.stringMatching(pattern);
    await expect.poll(shown, { ...patiently, interval: 2_000 }).toMatchObject({
      WAITING: like(/^[1-9]\d$/),
      HELD: like(/^49\d{3}$/),
      'IN-FLIGHT': '2',
      SCHEDULED: '1',
      DEAD: '0',
      OLDEST: like(/^\d+[sm]/),
      IN: like(/^[\d.]+\/[sm]$/),
      OUT: like(/^[1-9][\d.]*\/[sm]$/),
      WORKERS: '1',
    });
  });
}
