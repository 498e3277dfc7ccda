// TypeScript projects outside the checkout, from `arpeggio init` to results on real pods. `docker` is buildah, which
// executes each generated Dockerfile. `docs/design/packaging.md` says what stands in for the base images.
import { mkdirSync, mkdtempSync, readFileSync, realpathSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import pg from 'pg';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { provideLocal } from '../../tools/cluster/base-images.ts';
import { openFullCluster, type Cluster } from '../../tools/cluster/cluster.ts';
import { runCommand } from '../../tools/cluster/command.ts';
import { REPOSITORY } from '../../tools/cluster/folders.ts';
import { archiveOf } from '../../tools/cluster/image-archive.ts';
import { buildImages, WORKER_IMAGE } from '../../tools/cluster/images.ts';
import { provideNode } from '../../tools/cluster/node-image.ts';
import { slotOf } from '../../tools/cluster/slot.ts';
import { readState } from '../../tools/cluster/state.ts';
import { stopFullLevel } from '../../tools/cluster/teardown.ts';
import { buildUserImage } from '../../tools/cluster/user-image.ts';
import { installArpeggio } from '../../tools/demo/install.ts';
import { kubectlFor } from '../../tools/demo/kubectl.ts';
import { npmArchive } from '../integration/install/npm-archive.ts';
import { typed, version } from '../integration/install/users-shell.ts';
import { commandsIn } from '../support/page-commands.ts';
import { startPostgres } from '../support/servers/postgres.ts';
import { writeFiles } from '../support/write-files.ts';
import { patiently } from './effects-lab.ts';
import { poseAsKind, writeDocker } from './local-tools.ts';
import { openWayFromPods } from './way-from-pods.ts';

const NODE_IMAGE = 'docker.io/library/node:26-bookworm';
const page = readFileSync(join(REPOSITORY, 'docs/start/typescript.md'), 'utf8');
const folder = mkdtempSync('/tmp/arpeggio-project-');
const user = mkdtempSync('/tmp/arpeggio-user-');
const bin = join(user, 'bin');
const slowly = { ...patiently, interval: 1_000 };
let cluster: Cluster;
let archive: string;

beforeAll(async () => {
  const [operator, worker, , redis] = await buildImages();
  await provideNode(NODE_IMAGE);
  archive = await npmArchive();
  cluster = await openFullCluster(folder);
  for (const image of [operator!, redis!]) await cluster.loadImage(image);
  const kubectl = kubectlFor(cluster);
  await installArpeggio(cluster, kubectl, { namespaces: ['demo'], operator: operator! });
  mkdirSync(bin);
  symlinkSync(cluster.kubectl, join(bin, 'kubectl'));
  writeDocker(user, 'registry.example');
  await poseAsKind(user, slotOf(readState(folder)!.slot!), kubectl);
  await type(`npm install --global --prefix ${user} ${archive}
    docker load --input ${await archiveOf(NODE_IMAGE)}
    docker load --input ${worker!.archive}
    docker tag ${WORKER_IMAGE} localhost/arpeggio/worker:${version}
    kubectl config set-context --current --namespace demo`);
});

afterAll(async () => {
  await stopFullLevel(folder);
  rmSync(user, { recursive: true, force: true });
});

function type(command: string, cwd = user, env: Readonly<Record<string, string>> = {}): Promise<string> {
  return typed(command, { cwd, bin, env: { KUBECONFIG: cluster.kubeconfigPath, ...env } });
}

let runs = 0;

async function resultOf(queue: string, spec: object): Promise<unknown> {
  const name = `run-${(runs += 1)}`;
  const workflow = { apiVersion: 'arpeggio.dev/v1alpha1', kind: 'Workflow', metadata: { name } };
  writeFiles(user, { 'run.json': { ...workflow, spec: { defaultQueue: queue, ...spec } } });
  await type('kubectl arpeggio submit run.json --wait');
  return JSON.parse(await type(`kubectl arpeggio result ${name}`));
}

/** Tasks that the example has no use for. The client has no listener for errors, and never reconnects. */
const moreTasks = `import { mkdirSync } from 'node:fs';
import { homedir } from 'node:os';
import pg from 'pg';

const client = new pg.Client(process.env.DATABASE_URL);
await client.connect();

export const query = async () => (await client.query('SELECT 1 AS one')).rows[0].one;
export const fetchModel = () => (mkdirSync(homedir() + '/.cache/models', { recursive: true }), homedir());
`;

test('following docs/start/typescript.md runs a Workflow successfully, and no task is lost to a dropped connection or a scale-down', async ({
  onTestFinished,
}) => {
  const postgres = await startPostgres();
  const way = await openWayFromPods(folder, new URL(postgres.url));
  const database = new pg.Client(postgres.url);
  onTestFinished(async () => {
    await database.end();
    way.close();
    await postgres.stop();
  });
  await database.connect();
  const count = async (table: string) => (await database.query(`SELECT FROM ${table}`)).rowCount;
  const env = { DATABASE_URL: `postgres://test@${new URL(way.origin).host}/postgres` };
  const project = join(user, 'image-pipeline');
  const [setUp = '', run = '', init = '', ...deploy] = commandsIn(page);
  const result = '"user-42 has a thumbnail of 128 x 96"\n';
  expect(page).toContain(result);

  await type(setUp.replace(/\/path\S+\.tgz/, archive).replace('/path/to/a/clone', REPOSITORY));
  // The repository's own lint lacks the example's dependencies.
  const lint = `oxlint --deny-warnings --config ${REPOSITORY}/.oxlintrc.jsonc src test`;
  await type(`PATH=$PATH:${REPOSITORY}/node_modules/.bin ${lint}`, project);
  expect(await type(run, project, env)).toBe(result);
  expect(page).toContain(await type(`${init} 2>&1 > /dev/null`, project, env));

  const more = 'src/more-tasks.ts';
  writeFiles(project, { [more]: moreTasks, '.env': 'SECRET=1', '.npmrc': 'fund=false' });
  await type(`rm Dockerfile && ${init}`, project, env);
  expect(await type(deploy.join('\n'), project, env)).toContain(result);
  const scale = (autoscaling: object) =>
    type(`kubectl patch workerpool image-pipeline --type merge -p '${JSON.stringify({ spec: { autoscaling } })}'`);
  await scale({ minReplicas: 1, maxReplicas: 1 });
  await expect.poll(() => type('kubectl get pods -o name'), slowly).toMatch(/^.+\n$/);
  expect(await resultOf('image-pipeline', { task: 'fetchModel' })).toBe('/tmp');
  const list = 'fs.globSync([".env", ".npmrc", "node_modules/{arpeggio,typescript,sharp}"]).join()';
  expect(await type(`kubectl exec deployment/image-pipeline -- /usr/local/bin/node -p '${list}'`)).toBe(
    'node_modules/sharp\n',
  );

  const listPods = () => type("kubectl get pods -o jsonpath='{..metadata.name} {..restartCount}'");
  const pods = await listPods();
  await database.query(
    "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE pid <> pg_backend_pid() AND backend_type = 'client backend'",
  );
  await expect.poll(() => type('kubectl logs deployment/image-pipeline'), slowly).toContain('uncaught');
  // The replaced thread's shutdown hook flushes its event. The other event is from the run on the laptop.
  await expect.poll(() => count('events'), slowly).toBe(2);
  expect(await resultOf('image-pipeline', { group: [{ task: 'query' }, { task: 'query' }] })).toEqual([1, 1]);
  await type('kubectl arpeggio submit workflow.yaml --generate-name --wait', project);
  expect(await listPods()).toBe(pods);

  // Three runs have ended, one of them on the laptop. The event of the last is only in the pod's memory.
  expect(await count('notifications')).toBe(3);
  expect(await count('events')).toBeLessThan(3);
  await scale({ minReplicas: 0, policy: 'QueueDepth', scaleDownDelay: '1s' });
  await expect.poll(() => type('kubectl get pods -o name'), slowly).toBe('');
  expect(await count('events')).toBe(3);
});

test.each([
  { manager: 'npm', install: 'npm install', range: '*', root: { workspaces: ['packages/*'] } },
  { manager: 'pnpm', install: 'npx --yes pnpm@10.34.11 install', range: 'workspace:*', root: {} },
])(
  'the commands that `arpeggio init` prints deploy and run the tasks of a package inside a workspace managed by $manager',
  async ({ manager, ...each }) => {
    const workspace = join(user, manager);
    writeFiles(workspace, {
      // Like husky, the script cannot run in the image.
      'package.json': { ...each.root, private: true, scripts: { prepare: 'arpeggio --version' } },
      '.env': 'SECRET=1',
      'pnpm-workspace.yaml': 'packages: [packages/*]',
      'packages/words/package.json': {
        name: 'words',
        version: '1.0.0',
        main: 'index.ts',
        dependencies: { ms: '2.1.3' },
      },
      'packages/words/index.ts': "import ms from 'ms';\nexport const inWords = (time: number): string => ms(time);",
      'packages/jobs/package.json': {
        name: `${manager}-jobs`,
        dependencies: { words: each.range },
        devDependencies: { arpeggio: `file:${archive}` },
      },
      'packages/jobs/tasks.ts': `import { existsSync } from 'node:fs';
      import { current } from 'arpeggio';
      import { inWords } from 'words';
      export const report = () => [current().request.task, inWords(60_000), existsSync('../../.env')].join();`,
    });
    await type(each.install, workspace);
    const project = join(workspace, 'packages/jobs');
    const commands = (await type('npx --no -- arpeggio init', project)).match(/^ {2}.*/gm) ?? [];
    await type(commands.join('\n'), project);
    expect(await type(`kubectl arpeggio result ${manager}-jobs`)).toBe('"report,1m,false"\n');
    await type('kubectl delete -f pools.yaml', project);
  },
);

test("the TypeScript worker runs on the user's own base image, and files in a read-only HOME stay readable", async () => {
  const base = 'localhost/own-base:1';
  await provideLocal({
    name: base,
    programs: ['/bin/sh'],
    librariesOf: [realpathSync(process.execPath)],
    users: [],
    writable: [],
    config: ['--env', 'HOME=/opt', '--cmd', '["/bin/sh"]'],
    // Like most base images, this one lacks libatomic.
    more: {
      recipe: 'no libatomic',
      add: async (root) => {
        await runCommand('find', [root, '-name', 'libatomic*', '-delete']);
      },
    },
  });
  const project = join(user, 'own-base');
  writeFiles(project, {
    'package.json': {},
    'tasks.ts': `import { execSync } from 'node:child_process';
      export const convert = () => execSync('echo new > ~/file; read a < ~/file; read b < ~/model; echo $a $b').toString();`,
  });
  await type('npm install && arpeggio init', project);
  const stage = (/```dockerfile\n(.*?)```/s.exec(page)?.[1] ?? '')
    .replace(/nvidia\S+/, base)
    .replace(/^#.*RUN.*/m, 'COPY model /opt/\nRUN echo trained > /opt/model');
  writeFileSync(join(project, 'model'), '');
  const dockerfile = join(project, 'Dockerfile');
  writeFileSync(dockerfile, readFileSync(dockerfile, 'utf8').replace('FROM ${WORKER_IMAGE}\n', stage));
  await cluster.loadImage(await buildUserImage(project, 'own-base:1'));
  await type('kubectl apply -f pools.yaml', project);
  expect(await resultOf('own-base', { task: 'convert' })).toBe('new trained\n');
});
