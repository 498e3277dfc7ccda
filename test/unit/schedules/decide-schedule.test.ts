import { describe, expect, test } from 'vitest';
import type { CachedWorkflow } from '#core/resources/trimmed.ts';
import type { CronWorkflow, CronWorkflowSpec } from '#core/resources/schedules/cron-workflow.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import { decideSchedule, withStarted } from '#core/runs/schedules/decide-schedule.ts';
import type { ScheduleState } from '#core/runs/schedules/schedule-decision.ts';
import { surplusRuns } from '#core/runs/schedules/ended-runs.ts';
import { validateSchedule } from '#core/runs/schedules/validate-schedule.ts';
import { awaitsItsSchedule, runMetadata } from '#core/runs/schedules/scheduled-run.ts';
import { scheduleStatus } from '#operator/controllers/cron-workflow/schedule-status.ts';
import { dueAtOf } from '#operator/forecast/schedule-forecasts.ts';

const msAt = (clock: string): number => Date.parse(`2027-01-01T${clock}Z`);

/** A schedule that was created at 00:30, and what the decisions make of it. */
class Played {
  schedule: CronWorkflow;
  workflows: Workflow[] = [];
  readonly started: string[] = [];
  cancelled: readonly CachedWorkflow[] = [];
  obstacle: ScheduleState | undefined;

  constructor(spec: Partial<CronWorkflowSpec>, labels: Record<string, string> = {}) {
    const metadata = { name: 'report', namespace: 'team', uid: 'u', generation: 1, labels };
    this.schedule = {
      metadata: { ...metadata, creationTimestamp: '2027-01-01T00:30:00Z' },
      spec: { ...(spec.every === undefined && { cron: ['@hourly'] }), workflow: { task: 'report' }, ...spec },
    } as CronWorkflow;
  }

  /** Decides at each of these times until nothing more is to do. */
  at(...clocks: readonly string[]): this {
    for (const nowMs of clocks.map(msAt)) while (this.#pass(nowMs));
    return this;
  }

  #pass(nowMs: number): boolean {
    const { schedule, obstacle } = this;
    const runs = { present: this.workflows, deleted: [] };
    const decision = decideSchedule({ schedule, reading: validateSchedule(schedule.spec), runs, obstacle, nowMs });
    let { status } = decision;
    if (decision.start !== undefined) {
      const made = { uid: `run-${this.started.length}`, creationTimestamp: new Date(nowMs).toISOString() };
      const metadata = { ...runMetadata(schedule, decision.start), ...made };
      const workflow = { metadata, spec: {} } as unknown as Workflow;
      this.workflows.push(workflow);
      this.started.push(decision.start.time.slice(11, 19).replace(/:00$/, ''));
      status = withStarted(status, decision.start, workflow.metadata);
    }
    this.cancelled = decision.cancel ?? [];
    this.schedule = { ...schedule, status: scheduleStatus(schedule, { ...decision, status }, nowMs) };
    return decision.start !== undefined || decision.wakeAtMs <= nowMs;
  }

  edit(spec: Partial<CronWorkflowSpec>): this {
    const { metadata } = this.schedule;
    const generation = metadata.generation + 1;
    this.schedule = {
      ...this.schedule,
      metadata: { ...metadata, generation },
      spec: { ...this.schedule.spec, ...spec },
    };
    return this;
  }

  end(state = 'Succeeded', finishedAt = `2027-01-02T00:00:0${this.started.length % 10}Z`): this {
    const status = { state, finishedAt };
    this.workflows = this.workflows.map((workflow) => ({ status, ...workflow }));
    return this;
  }

  get skips(): Record<string, number> {
    return Object.fromEntries((this.schedule.status?.skips ?? []).map(({ reason, count }) => [reason, count]));
  }
}

describe('the runs that a CronWorkflow has missed', () => {
  test.each<[string, Partial<CronWorkflowSpec>, string, string[], Record<string, number>]>([
    ['begin only for the latest time by default', {}, '03:20', ['03:00'], { Missed: 2 }],
    ['all begin in order with All', { missed: 'All' }, '03:20', ['01:00', '02:00', '03:00'], {}],
    ['do not begin with None', { missed: 'None' }, '03:20', [], { Missed: 3 }],
    ['do not include a run that is a minute late, with None', { missed: 'None' }, '01:01', ['01:00'], {}],
    [
      'are limited by startingDeadline with All',
      { missed: 'All', startingDeadline: '1h' },
      '03:20',
      ['03:00'],
      { TooLate: 2 },
    ],
    ['do not arise from a change of leader', { every: '2s' }, '00:30:07', ['00:30:02', '00:30:04', '00:30:06'], {}],
    [
      'are counted for each second of a long outage',
      { every: '1s', overlap: 'Skip' },
      '06:30',
      ['06:30'],
      { Missed: 21_599 },
    ],
  ])('are started late or counted as skipped, as its `missed` policy says: they %s', (_, spec, clock, ...wanted) => {
    const played = new Played(spec).at(clock);
    expect([played.started, played.skips]).toEqual(wanted);
  });

  test('are limited to the latest hundred with `missed: All`, and no further run starts while those hundred are running', () => {
    const played = new Played({ every: '1m', missed: 'All' }).at('02:30', '02:31');
    expect([played.started.length, played.started[0], played.skips]).toEqual([100, '00:51', { Missed: 20 }]);
    expect(played.schedule.status?.state).toBe('TooManyRunning');
    expect(played.end().at('02:31').started.at(-1)).toBe('02:31');
  });
});

describe('when a CronWorkflow is due while its previous run is still active', () => {
  test('`overlap: Skip` counts the new run as skipped, and never starts it later', () => {
    const played = new Played({ overlap: 'Skip' }).at('01:00', '02:00').end().at('02:10', '03:00');
    expect([played.started, played.skips]).toEqual([['01:00', '03:00'], { Overlap: 1 }]);
  });

  test.each(['Latest', 'None'] as const)(
    '`overlap: Wait` starts only the latest due run once the previous run ends, with `missed: %s`',
    (missed) => {
      const played = new Played({ overlap: 'Wait', missed }).at('01:00', '02:00');
      expect(played.schedule.status?.state).toBe('Waiting');
      played.at('03:00');
      expect(played.schedule.status).toMatchObject({ state: 'Stuck', waiting: { time: '2027-01-01T03:00:00Z' } });
      played.end().at('03:40');
      expect([played.started, played.skips]).toEqual([['01:00', '03:00'], { Overlap: 1 }]);
    },
  );

  test('`overlap: Replace` cancels the previous run, and starts the new run when that has ended', () => {
    const played = new Played({ overlap: 'Replace' }).at('01:00', '02:00');
    expect([played.started, played.cancelled]).toEqual([['01:00'], played.workflows]);
    played.end('Cancelled').at('02:00:30');
    expect([played.started, played.schedule.status?.lastOutcome?.state]).toEqual([['01:00', '02:00'], 'Cancelled']);
  });
});

describe('the period that a run of a CronWorkflow covers', () => {
  const startsOf = ({ schedule }: Played) =>
    [schedule.status?.lastRun?.previousTime, schedule.status?.lastRun?.lastSuccessTime].map((at) => at?.slice(11, 16));

  test('includes the periods of all runs that it replaces, and not that of a run that succeeds meanwhile', () => {
    const played = new Played({ overlap: 'Replace' }).at('01:00').end().at('02:00', '03:00');
    played.end('Cancelled').at('03:01', '04:00').end('Cancelled').at('04:01');
    expect([played.started.at(-1), startsOf(played)]).toEqual(['04:00', ['01:00', '01:00']]);
    expect(startsOf(played.at('05:00').end().at('05:01'))).toEqual(['04:00', '04:00']);
  });

  test.each([
    ['Skipped', ['01:00', '01:00']],
    ['Failed', ['02:00', '01:00']],
    ['Cancelled', ['02:00', '01:00']],
  ])('after a run that ended as %s has the previousTime and lastSuccessTime %j', (state, starts) => {
    expect(startsOf(new Played({}).at('01:00').end().at('02:00').end(state).at('03:00'))).toEqual(starts);
  });

  test('has the start of the first period as lastSuccessTime, until a run succeeds', () => {
    const played = new Played({}).at('01:00').end('Failed').at('02:00').end('Failed').at('03:00');
    expect(startsOf(played)).toEqual(['02:00', '00:00']);
  });

  test('includes the period of a replaced run whose previousTime the status does not have', () => {
    const played = new Played({ overlap: 'Replace' }).at('01:00');
    const { time = '', workflow = '' } = played.schedule.status?.lastRun ?? {};
    played.schedule = { ...played.schedule, status: { ...played.schedule.status, lastRun: { time, workflow } } };
    expect(startsOf(played.at('02:00').end('Cancelled').at('02:01'))).toEqual(['00:00', '00:00']);
  });
});

describe('the status of a CronWorkflow', () => {
  const stateOf = ({ schedule }: Played) => schedule.status?.state;

  test('names the still active run that causes scheduled runs to be skipped, until that run has ended', () => {
    const played = new Played({ overlap: 'Skip' }).at('01:00', '02:00', '03:00');
    const workflow = played.workflows[0]?.metadata.name ?? '';
    expect(played.schedule.status).toMatchObject({ state: 'Stuck', behind: { workflow, skipped: 2 } });
    expect(played.schedule.status?.conditions?.[0]?.message).toContain(
      `2 scheduled runs were skipped, because the run ${workflow}`,
    );
    expect(stateOf(played.end().at('03:10'))).toBe('Scheduled');
    expect(played.schedule.status).not.toHaveProperty('behind');
  });

  test('is not Stuck while the active run takes about as long as earlier runs', () => {
    const played = new Played({ overlap: 'Skip' }).at('01:00', '02:00').end('Succeeded', '2027-01-01T02:30:00Z');
    expect(stateOf(played.at('03:00', '04:00', '05:00', '05:59'))).toBe('Skipping');
    expect(stateOf(played.at('06:00'))).toBe('Stuck');
  });

  test('is not Stuck during a run of ordinary length when there is no earlier run to compare with', () => {
    const played = new Played({ overlap: 'Skip' }).at('01:00', '02:00').end('Succeeded', '2027-01-01T02:30:00Z');
    played.at('02:30').workflows = [];
    expect(stateOf(played.at('03:00', '04:00', '05:00', '06:59'))).toBe('Skipping');
    expect(stateOf(played.at('07:00'))).toBe('Stuck');
  });

  test('still gives the time of the next run, so that pods can start early, while runs keep failing', () => {
    const played = new Played({}).at('01:00').end('Failed').at('02:00').end('Failed').at('02:10');
    expect([stateOf(played), dueAtOf(played.schedule)]).toEqual(['Failing', msAt('03:00')]);
  });

  test('is Failing from the second failure in a row until a success', () => {
    const played = new Played({});
    const states = ['Failed', 'DeadlineExceeded', 'Succeeded', 'Failed'].map((end, at) =>
      stateOf(
        played
          .at(`0${at + 1}:00`)
          .end(end)
          .at(`0${at + 1}:10`, `0${at + 1}:20`),
      ),
    );
    expect(states).toEqual(['Scheduled', 'Failing', 'Scheduled', 'Scheduled']);
  });
});

describe('after a CronWorkflow is edited', () => {
  test('a new schedule applies only from the time of the edit', () => {
    const played = new Played({})
      .at('01:00')
      .edit({ cron: ['10,50 * * * *'] })
      .at('01:20', '01:50');
    expect([played.started, played.skips]).toEqual([['01:00', '01:50'], {}]);
  });

  test.each<[string, Partial<CronWorkflowSpec>, string[], Record<string, number>]>([
    ['still starts after an edit of another field', { history: { failed: 9 } }, ['01:00'], {}],
    ['still starts after an edit that keeps its time', { cron: ['@hourly', '45 0 * * *'] }, ['01:00'], {}],
    ['is counted as skipped after an edit that removes its time', { cron: ['1 * * * *'] }, [], { Edited: 1 }],
  ])('a run that is due starts only if the schedule still includes its time: it %s', (_, spec, started, skips) => {
    const played = new Played({}).at('00:30').edit(spec).at('01:05');
    expect([played.started, played.skips]).toEqual([started, skips]);
  });

  test.each<[string, Partial<CronWorkflowSpec>, Partial<CronWorkflowSpec>]>([
    ['Suspended', { suspend: true }, { suspend: false }],
    ['Invalid', { cron: ['61 * * * *'] }, { cron: ['@hourly'] }],
    ['Invalid', { workflow: { tsak: 'report' } }, { workflow: { task: 'report' } }],
  ])(
    'runs that fall due while the CronWorkflow is %s are counted as skipped, and not started later',
    (state, off, on) => {
      const played = new Played({ missed: 'All' }).at('00:30').edit(off).at('00:40', '01:00');
      expect(played.schedule.status).toMatchObject({ state, skipped: 1 });
      expect(played.schedule.status).not.toHaveProperty('nextRun');
      played.edit(on).at('03:20', '04:00');
      expect([played.started, played.skips]).toEqual([['04:00'], { [state]: 3 }]);
    },
  );

  test('a due run waits for a WorkflowTemplate that is not ready, and is skipped once the next run is due', () => {
    const played = new Played({});
    played.obstacle = { reason: 'TemplateNotReady', message: 'there is none' };
    played.at('01:00', '02:00').obstacle = undefined;
    expect([played.at('02:10').started, played.skips]).toEqual([['02:00'], { TemplateNotReady: 1 }]);
  });
});

test('the jitter of a CronWorkflow delays a run until the time shown in the status, and never as far as the next scheduled run', () => {
  const played = new Played({ jitter: '24h' }).at('00:30');
  const minutes = Array.from({ length: 20 }, (_, hour) => {
    const dueMs = Date.parse(played.schedule.status?.nextRun ?? '');
    const clockAt = (ms: number): string => new Date(ms).toISOString().slice(11, 23);
    expect(played.at(clockAt(dueMs - 1)).started).toHaveLength(hour);
    expect(played.at(clockAt(dueMs)).started).toHaveLength(hour + 1);
    return (dueMs - msAt('01:00')) / 60_000 - hour * 60;
  });
  expect(minutes.filter((each) => each < 0 || each >= 60)).toEqual([]);
  expect(new Set(minutes).size).toBeGreaterThan(15);
});

describe('the backfill of a CronWorkflow', () => {
  const backfill = { from: '2026-12-31T22:00:00Z', to: '2027-01-01T05:00:00Z', maxRunning: 2 };

  test('starts one run for each past scheduled time alongside the regular runs, whatever the overlap policy', () => {
    const played = new Played({ backfill, overlap: 'Skip' }).at('01:00');
    expect(played.started).toEqual(['01:00', '22:00', '23:00']);
    played
      .end('Failed')
      .at('01:10')
      .end()
      .at('01:20')
      .edit({ backfill: { ...backfill, maxRunning: 5 } })
      .at('01:30');
    expect(played.started).toEqual(['01:00', '22:00', '23:00', '00:00']);
    expect(played.schedule.status).toMatchObject({ started: 1, backfill: { state: 'Done', started: 3, failed: 2 } });
  });

  test('does not run again when the CronWorkflow is restored from a backup', () => {
    const played = new Played({ backfill }, { 'velero.io/restore-name': 'monday' }).at('01:00');
    expect([played.started, played.schedule.status?.backfill?.state]).toEqual([['01:00'], 'Restored']);
  });
});

describe('among the Workflows that a CronWorkflow has created', () => {
  const names = (workflows: readonly CachedWorkflow[]) => workflows.map(({ metadata }) => metadata.name.slice(0, -7));

  test('only the most recent successful and failed ones are kept, as many as `history` says', () => {
    const played = new Played({ history: { succeeded: 1, failed: 2 } });
    for (const [at, state] of ['Failed', 'Succeeded', 'Cancelled', 'Succeeded', 'Failed'].entries())
      played.at(`0${at + 1}:00`).end(state);
    played.at('06:00');
    expect(names(surplusRuns(played.schedule, played.workflows))).toEqual([
      'report-20270101-020000',
      'report-20270101-010000',
    ]);
  });

  test('a second Workflow for the same scheduled time is deleted without starting, but a copy under another name may run', () => {
    const { schedule, workflows } = new Played({}).at('01:00');
    const first = workflows[0]!;
    const second = { ...first, metadata: { ...first.metadata, uid: 'second' } };
    const copy = { ...first, metadata: { ...first.metadata, uid: 'copy', name: 'again' } };
    const all = [first, second, copy];
    expect(all.map((each) => awaitsItsSchedule(each, () => schedule))).toEqual([false, true, false]);
    expect(surplusRuns(schedule, all)).toEqual([second]);
  });
});
