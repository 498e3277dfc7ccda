import { describe, expect, test } from 'vitest';
import { whyWorkflow } from '#core/reports/why/runs/why-workflow.ts';
import { queue, workflow } from '../../support/fixtures/why-objects.ts';

/** The tasks that each stage has queued. Each queue has eight tasks at its workers, and the others wait. */
function whyOf(queued: Readonly<Record<string, number>>, kind = 'chain', queueOf = (task: string) => task) {
  const stages = Object.entries(queued).map(([task, count], at) => ({
    id: at + 2,
    path: `spec.map.each.${kind}[${at}]`,
    task,
    state: 'Running',
    queue: queueOf(task),
    ...(count === 0 ? {} : { queued: count }),
  }));
  const queues = [...Map.groupBy(stages, (stage) => stage.queue)].map(([name, own]) => {
    const sent = own.reduce((sum, stage) => sum + (stage.queued ?? 0), 0);
    return queue(name, { inFlight: Math.min(8, sent), waiting: Math.max(0, sent - 8) });
  });
  const steps = [{ id: 0, path: 'spec', state: 'Running', progress: '5/9000', queue: 'read' }];
  const run = workflow('Running', '', { state: 'Running', running: 24, steps, stages });
  return { run, sentence: whyWorkflow(run, { queues }).sentence };
}

describe('`why` for a map with several stages', () => {
  test.each([
    { why: 'the first, if no later one has a backlog', queued: { read: 8000, embed: 9, save: 0 }, says: 'read' },
    { why: 'a later one, although more wait for the first', queued: { read: 8000, embed: 90, save: 8 }, says: 'embed' },
    { why: 'the last of several with a backlog', queued: { read: 0, embed: 900, save: 50 }, says: 'save' },
  ])('names as the limiting stage $why', ({ queued, says }) => {
    expect(whyOf(queued).sentence).toMatch(new RegExp(`^stage ${says} limits the run, with \\d+ tasks queued`));
  });

  test('names the stage with the larger backlog if stages run side by side', () => {
    expect(whyOf({ read: 900, embed: 50 }, 'group').sentence).toMatch(/^stage read limits the run/);
  });

  test('names both stages if they have their backlogs in the same queue', () => {
    const { sentence } = whyOf({ read: 900, embed: 3, save: 50 }, 'chain', (task) =>
      task === 'embed' ? 'gpu' : 'cpu',
    );
    expect(sentence).toMatch(/^stages read and save limit the run together, with 950 tasks queued for TaskQueue cpu/);
  });

  test('says that the limiting stage is not known if none has a backlog', () => {
    expect(whyOf({ read: 8, embed: 9 }).sentence).toContain('which stage limits the run is not known');
  });

  test('names no stage if the queues were not read', () => {
    expect(whyWorkflow(whyOf({ read: 900, embed: 900 }).run).sentence).not.toContain('stage');
  });
});
