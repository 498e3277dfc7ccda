import { delimiter, dirname } from 'node:path';
import { afterAll, beforeAll, describe, test } from 'vitest';
import { runCommand } from '../../tools/cluster/command.ts';
import { buildPlugin } from '../support/kubernetes/kubectl-plugin.ts';
import { patiently, type EffectsLab } from './effects-lab.ts';
import { setScene } from './waits/scene.ts';
import { situations, troubles } from './waits/situations.ts';

interface Answer {
  readonly sentence: string;
  readonly command: string | undefined;
}

const all = [...troubles, ...situations];

/**
 * `kubectl arpeggio why` in a namespace in which everything is wrong at once. First every answer must name the true cause.
 * Then a shell runs each suggested command as it was printed, and the wait must end.
 */
export function testWaits(lab: EffectsLab): void {
  let shell: (line: string) => Promise<string>;
  let context: string;
  let latest = new Map<string, Answer>();
  const commands = new Map<string, string | undefined>();

  beforeAll(async () => {
    const { cluster, kubectl } = lab.stage;
    const path = [await buildPlugin(), dirname(process.execPath), dirname(cluster.kubectl), process.env['PATH']];
    const env = { KUBECONFIG: cluster.kubeconfigPath, PATH: path.join(delimiter) };
    shell = (line) => runCommand('sh', ['-c', line], { env });
    context = `--context=${cluster.context ?? (await kubectl.run(['config', 'current-context'])).trim()}`;
    await setScene(lab, all);
    await Promise.all(all.map(({ name, arrange }) => arrange(lab, name)));
  });
  afterAll(async () => {
    await lab.clear();
    await lab.kubectl('delete', 'pods', '--all', '--grace-period=1', '--wait=false');
  });

  /** One call asks about everything, since each call is a process. */
  async function askAll(): Promise<void> {
    const words = all.map(({ name, ask = name }) => ask).join(' ');
    const printed = await shell(`kubectl arpeggio why ${words} -n ${lab.namespace} ${context}`);
    const answers = [...printed.matchAll(/^(\S+): (.*)\n(?:Try: (.*)\n)?/gm)];
    const uncertain = new Set(all.flatMap(({ name, ask = name, isUncertain }) => (isUncertain ? ask : [])));
    latest = new Map(
      answers.map(([, word = '', sentence = '', command], at) => {
        const [, next, also, alsoCommand] = answers[at + 1] ?? [];
        const hasSecondPart = uncertain.has(word) && next === 'Also';
        return [
          word,
          hasSecondPart ? { sentence: `${sentence}; ${also}`, command: alsoCommand } : { sentence, command },
        ];
      }),
    );
  }

  test.for(all)(
    '`kubectl arpeggio why` names the reason why a task is waiting: $name',
    async ({ name, ask = name, says }, { expect }) => {
      const sentence = async (): Promise<string | undefined> => {
        if (!says.test(latest.get(ask)?.sentence ?? '')) await askAll();
        return latest.get(ask)?.sentence;
      };
      await expect.poll(sentence, { ...patiently, interval: 3_000 }).toMatch(says);
      const answer = latest.get(ask);
      const others = troubles.filter((trouble) => trouble.name !== name);
      for (const other of others) expect(JSON.stringify(answer)).not.toContain(other.name);
      commands.set(name, answer?.command);
    },
  );

  test('the status of a waiting Workflow and the status of its queue give the same reason for the wait', async ({
    expect,
  }) => {
    const cause = 'WorkerPool no-image cannot run its pods: the image';
    const said = async () => [await lab.statusOf('no-image'), await lab.queueStatus('no-image')];
    const saying = (reason: string): object => ({
      conditions: expect.arrayContaining([
        expect.objectContaining({ reason, message: expect.stringContaining(cause) as unknown }),
      ]) as unknown,
    });
    await expect.poll(said, patiently).toMatchObject([saying('Running'), saying('WorkerPoolStuck')]);
  });

  describe('the fixes that `kubectl arpeggio why` suggests for a waiting task', () => {
    test('are commands that run as printed, in the kubectl context that was given', async ({ expect }) => {
      for (const { name } of all.filter(({ command }) => command !== 'None')) {
        const command = commands.get(name) ?? '';
        expect(command.split(' ').at(-1), name).toBe(context);
        expect(await shell(command), command).not.toBe('');
      }
    });

    const mendable = all.filter(({ command }) => command === undefined);
    test.for(mendable)(
      'make the waiting task run when they are applied: $name',
      async ({ name, isOfClient }, { expect }) => {
        if (isOfClient) expect(await lab.untilMarks(name, 1)).toEqual(['a']);
        else await expect.poll(() => lab.statusOf(name), patiently).toMatchObject({ state: 'Succeeded', failed: 0 });
      },
    );
  });
}
