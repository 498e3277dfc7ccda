// Signals without a cluster: in `arpeggio/testing` and `arpeggio run`.
import { describe, expect, test } from 'vitest';
import { runWorkflow, startWorkflow } from '#cli/testing/testing-api.ts';
import { startCli } from './cli/bundled-cli.ts';

const tasks = { echo: (value: unknown) => value };
const signOff = { wait: 'sign-off', type: 'boolean', groups: ['release-managers'] };
const approval = { chain: [{ ...signOff, waitLimit: '48h' }, { task: 'echo' }] };

describe("a user's test that runs a Workflow with `arpeggio/testing`", () => {
  test('can send a signal to a `wait` step at any time, and gets an error if the signal is refused', async () => {
    const run = await startWorkflow(approval, { tasks });
    await run.clock.advance('47h');
    await expect(run.signal('sign-off', 'yes')).rejects.toThrow('must be true or false');
    await expect(run.signal('sign-off', true, { fail: 'no' })).rejects.toThrow('give only one');
    expect(run.state).toBe('WaitingForSignal');
    await run.signal('sign-off', false);
    expect(run).toMatchObject({ state: 'Succeeded', result: false });
  });

  test('can answer the `wait` step of every map item and loop iteration with the option `signals`', async () => {
    const spec = { map: { range: 40, each: { repeat: { body: signOff, maxTimes: 2 } } } };
    const run = await runWorkflow(spec, { tasks, signals: { 'sign-off': true } });
    expect(run.result).toEqual(Array(40).fill(true));
    await expect(runWorkflow(spec, { tasks, signals: { 'sign-of': true } })).rejects.toThrow('sign-off');
  });

  test("can signal a `wait` step inside a template by prefixing the signal's name with the name of the calling step", async () => {
    const manifest = (kind: string, spec: object) =>
      JSON.stringify({ apiVersion: 'arpeggio.dev/v1alpha1', kind, metadata: { name: kind.toLowerCase() }, spec });
    const chain = [{ name: 'eu', template: { name: 'workflowtemplate' } }];
    const file = `${manifest('WorkflowTemplate', signOff)}\n---\n${manifest('Workflow', { chain })}`;
    const run = await runWorkflow(file, { tasks, name: 'workflow', signals: { 'eu.sign-off': true } });
    expect(run.result).toBe(true);
  });

  test('without sending a signal sees the `wait` step time out, or gets an error if the step would wait forever', async () => {
    const run = await runWorkflow(approval, { tasks });
    expect([run.failures[0]?.type, run.clock.elapsedMs / 3_600_000]).toEqual(['WaitLimitExceeded', expect.closeTo(48)]);
    await expect(runWorkflow(signOff, { tasks })).rejects.toThrow(/cannot finish.*sign-off/);
  });
});

test.each([
  [['--signal', 'sign-off=true'], 0, /Succeeded/],
  [['--signal', 'sign-off=yes'], 2, /must be true or false/],
  [['--fail-signal', 'sign-off=wrong data'], 1, /SignalRejected.*wrong data/],
  [[], 1, /--signal sign-off=VALUE/],
])(
  '`arpeggio run` of a Workflow that waits for a signal, given the options %j, exits with %i',
  async (options, code, says) => {
    const workflow = { apiVersion: 'arpeggio.dev/v1alpha1', kind: 'Workflow', metadata: { name: 'a' }, spec: signOff };
    const words = ['run', '-', '-t', 'test/scenarios/cli/tasks', ...options];
    const ended = await startCli(words, { stdin: JSON.stringify(workflow) }).ended;
    expect([ended.code, ended.err]).toEqual([code, expect.stringMatching(says)]);
  },
);
