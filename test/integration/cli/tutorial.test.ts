// Runs the commands of docs/start/watching.md with the real kubectl and plugin, and compares what they print with the
// page. The nodes only simulate pods, so processes run the tasks.
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { tryCommand } from '../../../tools/cluster/command.ts';
import { REPOSITORY } from '../../../tools/cluster/folders.ts';
import { kubectlFor } from '../../../tools/demo/kubectl.ts';
import { startTestDataApi } from '../../support/data-api.ts';
import { buildPlugin } from '../../support/kubernetes/kubectl-plugin.ts';
import { openTestNamespace } from '../../support/kubernetes/namespace.ts';
import { startTestOperator } from '../../support/operator.ts';
import { startRedis } from '../../support/redis.ts';
import { borrowCluster, type BorrowedCluster } from '../../support/shared-clusters/borrow-cluster.ts';
import { startWorker } from '../../support/worker-process.ts';

const read = (name: string): string => readFileSync(join(REPOSITORY, 'docs/start', name), 'utf8');
const manifestsOf = (page: string): string[] =>
  [...page.matchAll(/```yaml\n([\s\S]*?)```/g)].map(([, text = '']) => text);

const page = read('watching.md');
// The page begins with the result, but here the run has to wait for a GPU first.
const inRunOrder = page.replace(/^([\s\S]*)(\n## Why it waits\n[\s\S]*?)(?=\n## )/, '$2$1');
const shown = [...inRunOrder.matchAll(/^\$ (.*)\n((?:(?!\$ |```).*\n)*)/gm)].map(([, command = '', output = '']) => ({
  command,
  output,
}));

/** Removes the durations, and the mark that depends on them. */
function stable(output: string): string {
  return output.replaceAll(/ {2}(\d[\d.]*(ms|s|m))+(?= |$)| {2}\(slowest\)/gm, '');
}

/** Returns a function that runs a command in a folder with the page's file, and resolves with all that it printed. */
async function shellFor(cluster: BorrowedCluster): Promise<(command: string) => Promise<string>> {
  const cwd = mkdtempSync(join(tmpdir(), 'arpeggio-tutorial-'));
  writeFileSync(join(cwd, 'broken.yaml'), manifestsOf(page).join(''));
  const path = [await buildPlugin(), dirname(process.execPath), dirname(cluster.kubectl), process.env['PATH']];
  const env = { KUBECONFIG: cluster.kubeconfigPath, PATH: path.join(':') };
  return async (command) => (await tryCommand('sh', ['-c', `${command} 2>&1`], { cwd, env })).stdout;
}

test('the commands of docs/start/watching.md print what the page shows', async () => {
  const [cluster, redis] = await Promise.all([borrowCluster(), startRedis()]);
  onTestFinished(async () => {
    await Promise.all([cluster.stop(), redis.stop()]);
  });
  const operator = await startTestOperator(cluster.chart);
  onTestFinished(() => operator.stop());
  const dataApi = await startTestDataApi(cluster, '127.7.1.179');
  onTestFinished(() => dataApi.stop());
  const space = await openTestNamespace(cluster.api, 'demo', redis.connection());
  const type = await shellFor(cluster);

  async function serve(pool: string): Promise<void> {
    const tasks = join(REPOSITORY, 'examples/ml-pipeline/tasks.ts');
    const env = { ARPEGGIO_POOL: pool, ARPEGGIO_POD_NAME: `${pool}-6d5f7c9b48-x2k4q` };
    const worker = await startWorker({ connection: redis.connection(), tasks, queues: pool, podUid: pool, env });
    onTestFinished(async () => {
      await worker.stop('SIGTERM');
    });
  }

  await serve('cpu');
  const [pipeline, , pools = ''] = manifestsOf(read('gpu-pipeline.md'));
  // Some nodes of the test cluster have GPUs, but none has this many.
  const manifests = [pools.replace('{count: 1}', '{count: 64}'), pipeline].join('---\n');
  await kubectlFor(cluster).run(['apply', '-n', space.name, '-f', '-'], manifests);

  expect(shown.length).toBeGreaterThan(5);
  for (const { command, output } of shown) {
    // A command is repeated until the run has reached the state that the page shows.
    await expect
      .poll(async () => stable(await type(command)), { timeout: 60_000, interval: 1_000 })
      .toBe(stable(output));
    if (command.includes('patch workerpool')) await serve('gpu');
  }
}, 180_000);
