// Runs the commands of `docs/start/search-index.md` with the real model, on a laptop and on real pods. There is no real
// GPU: the node only offers the resource.
import { chmodSync, cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { dump, load, loadAll } from 'js-yaml';
import { afterAll, afterEach, beforeAll, describe, expect, test } from 'vitest';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import type { WorkflowStatus } from '#core/resources/workflow/workflow-status.ts';
import { type Cluster, openFullCluster } from '../../tools/cluster/cluster.ts';
import { runCommand } from '../../tools/cluster/command.ts';
import { REPOSITORY } from '../../tools/cluster/folders.ts';
import { buildImages, OPERATOR_IMAGE } from '../../tools/cluster/images.ts';
import { REDIS_IMAGE } from '../../tools/cluster/redis-image.ts';
import { stopFullLevel } from '../../tools/cluster/teardown.ts';
import { buildUserImage } from '../../tools/cluster/user-image.ts';
import { installArpeggio } from '../../tools/demo/install.ts';
import { kubectlFor, type Kubectl } from '../../tools/demo/kubectl.ts';
import { buildPlugin } from '../support/kubernetes/kubectl-plugin.ts';
import { pythonWithPyTorch, type PyTorchInstallation } from '../support/python/pytorch.ts';
import { commandsIn } from '../unit/docs/page-code.ts';
import { expectNoBadFinding } from './doctor-findings.ts';

const commands = commandsIn(readFileSync(join(REPOSITORY, 'docs/start/search-index.md'), 'utf8'))
  .filter(({ isInSentence }) => !isInSentence)
  .map(({ words }) => words);
const folder = mkdtempSync('/tmp/arpeggio-index-');
/** The user's copy of the example. The pods mount it in place of the image's `/app`. */
const app = mkdtempSync('/tmp/arpeggio-index-app-');
const timeoutMs = 400_000;
/** Longer than the queues' `largeValues.above`. Only its last passage is about owls. */
const longText = `${'The committee approved the minutes of its last meeting. '.repeat(400)}${'Owls hunt mice at night. '.repeat(40)}`;
/** In a subfolder, and too long to be one file name. */
const longPath = `documents/long/${'議'.repeat(80)}.txt`;
/** The passages of baking, bicycles, empty, long, tides and tomatoes. */
const passages = [1, 1, null, 30, 1, 1];
let pytorch: PyTorchInstallation;

/** Returns the first command of the page that begins with `start`, and the `count - 1` commands after it. */
function commandsFrom(start: string, count: number): readonly (readonly string[])[] {
  const at = commands.findIndex((words) => words.join(' ').startsWith(start));
  expect(at, `the page has the command ${start}`).not.toBe(-1);
  return commands.slice(at, at + count);
}

beforeAll(async () => {
  pytorch = await pythonWithPyTorch();
  cpSync(join(REPOSITORY, 'examples/search-index'), app, { recursive: true });
  chmodSync(app, 0o755);
  mkdirSync(join(app, dirname(longPath)));
  writeFileSync(join(app, longPath), longText);
});

afterAll(async () => {
  await stopFullLevel(folder);
  rmSync(app, { recursive: true });
});

test('`arpeggio run` indexes all documents but the bad one, and a question finds the right one', async () => {
  const env = { MODEL: pytorch.model, OMP_NUM_THREADS: '1' };
  const results: unknown[] = [];
  for (const [, ...words] of commandsFrom('arpeggio run', 2)) {
    const args = [join(REPOSITORY, 'cli/main.ts'), ...words, '--python', pytorch.python];
    results.push(JSON.parse(await runCommand(process.execPath, args, { cwd: app, env, timeoutMs })));
  }
  expect(results).toEqual([passages, ['documents/baking.txt', expect.any(String), expect.any(String)]]);
});

describe('the search-index example on real pods', () => {
  let cluster: Cluster;
  let kubectl: Kubectl;
  let env: Record<string, string>;

  const run = (args: readonly string[]) => runCommand(cluster.kubectl, args, { cwd: app, env, timeoutMs });

  /** Runs commands of the page, and resolves to the output of the last. */
  async function follow(start: string, count: number): Promise<string> {
    let printed = '';
    for (const [, ...args] of commandsFrom(start, count)) printed = await run(args);
    return printed;
  }

  const submit = async (file: string): Promise<unknown> =>
    JSON.parse(await follow(`kubectl arpeggio submit ${file}`, 2));

  async function bestMatch(question?: string): Promise<string | undefined> {
    const path = join(app, 'search.yaml');
    const search = load(readFileSync(path, 'utf8')) as { spec: object };
    if (question !== undefined) writeFileSync(path, dump({ ...search, spec: { ...search.spec, args: [question] } }));
    return ((await submit('search.yaml')) as readonly string[])[0];
  }

  /** Offers a folder of this machine as a claim, and returns a pool's volume for it. */
  async function provideVolume(name: string, path: string) {
    const kind = { accessModes: ['ReadWriteMany'], storageClassName: 'standard' };
    const size = { storage: '1Gi' };
    const specs = {
      PersistentVolume: { ...kind, capacity: size, hostPath: { path }, claimRef: { namespace: 'default', name } },
      PersistentVolumeClaim: { ...kind, resources: { requests: size } },
    };
    for (const [of, spec] of Object.entries(specs))
      await kubectl.run(['apply', '-f', '-'], JSON.stringify({ apiVersion: 'v1', kind: of, metadata: { name }, spec }));
    return { name, mountPath: `/${name}`, readOnly: true, persistentVolumeClaim: { claimName: name } };
  }

  beforeAll(async () => {
    const objects = loadAll(readFileSync(join(app, 'pools.yaml'), 'utf8')) as readonly { kind: string }[];
    const pools = objects.filter(({ kind }) => kind === 'WorkerPool') as WorkerPool[];
    const images = (await buildImages()).filter(({ name }) => name === OPERATOR_IMAGE || name === REDIS_IMAGE);
    images.push(await buildUserImage(join(import.meta.dirname, 'pytorch'), pools[0]?.spec.image ?? ''));
    cluster = await openFullCluster(folder);
    kubectl = kubectlFor(cluster);
    const path = [await buildPlugin(), dirname(process.execPath), process.env['PATH']];
    env = { KUBECONFIG: cluster.kubeconfigPath, PATH: path.join(':') };
    for (const image of images) await cluster.loadImage(image);
    await installArpeggio(cluster, kubectl, { namespaces: ['default'], operator: images[0]! });

    const volumes = [await provideVolume('pytorch', pytorch.folder), await provideVolume('app', app)];
    for (const { spec } of pools) {
      Object.assign(spec, { volumes: [...(spec.volumes ?? []), ...volumes] });
      if (spec.accelerator !== undefined) Object.assign(spec.accelerator, { check: 'Skip' });
    }
    writeFileSync(join(app, 'pools.yaml'), objects.map((object) => dump(object)).join('---\n'));
    await follow('kubectl apply -f volume.yaml', 3);
  });

  afterEach(async ({ task }) => {
    if (task.result?.state !== 'fail') return;
    console.log(await run(['get', 'pods,workflows']), await run(['arpeggio', 'why', '@latest']).catch(String));
    console.log(await run(['logs', '-l', 'arpeggio.dev/pool', '--prefix', '--tail=60']));
  });

  test('pools that start from zero index all documents, and the bad one fails alone', async () => {
    const shown = await follow('kubectl arpeggio submit workflow.yaml', 2);
    const { status } = await kubectl.read<{ status: WorkflowStatus }>(['get', 'workflow', 'index']);
    expect(status).toMatchObject({
      state: 'Succeeded',
      result: passages,
      failures: [{ task: 'tasks.read', type: 'ValueError', message: 'documents/empty.txt has no text' }],
    });
    expect(shown).toContain('documents/empty.txt has no text');
    await expectNoBadFinding(cluster, 'default');
  });

  test('a question finds the right document, also by the end of a long one', async () => {
    expect(await bestMatch()).toBe('documents/baking.txt');
    expect(await bestMatch('Which bird is nocturnal?')).toBe(longPath);
  });

  test('shards are indexed without their bad line, and a rerun does only the new shard', async () => {
    expect(await submit('shards.yaml')).toEqual({ shards: 2, passages: 4, skipped: 1 });
    expect(await submit('shards.yaml')).toEqual({ shards: 0, passages: 0, skipped: 0 });

    const documents = [
      { id: 'minutes', text: longText },
      { id: 'glaciers', text: 'A glacier is a slow river of ice that carves a valley.' },
    ];
    writeFileSync(join(app, 'shards/0003.jsonl'), documents.map((each) => JSON.stringify(each)).join('\n'));
    expect(await submit('shards.yaml')).toEqual({ shards: 1, passages: 31, skipped: 0 });
    expect(await bestMatch('How does frozen water shape mountains?')).toBe('glaciers');
    expect(await bestMatch('Which instrument has strings?')).toBe('violins');
  });
});
