// `init --from deployment/NAME` and `can-stop` for workloads without a pod. `test/cluster/moving-in.test.ts` has pods.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { buildPlugin, pluginOf } from '../../support/kubernetes/kubectl-plugin.ts';
import { kubectlOf } from '../../support/kubernetes/kubectl.ts';
import { openTestNamespace } from '../../support/kubernetes/namespace.ts';
import { redisFixture } from '../../support/redis/fixture.ts';
import { borrowCluster, type BorrowedCluster } from '../../support/shared-clusters/borrow-cluster.ts';
import { sharedTempFolder } from '../../support/vitest/shared-temp-folder.ts';

const namespace = 'can-stop';
const redis = redisFixture();
let cluster: BorrowedCluster;

const kubectl = (...words: string[]) => kubectlOf(cluster)(['-n', namespace, ...words]);
const plugin = async (...words: string[]) => pluginOf(cluster, await buildPlugin())(...words, '-n', namespace);
const canStop = (name: string) => plugin('can-stop', `deployment/${name}`, '--pool=mail-pool');

beforeAll(async () => {
  cluster = await borrowCluster();
  await openTestNamespace(cluster.api, namespace, redis.connection(0));
  for (const [name, options] of Object.entries({ mail: ['-Qmail'], both: ['-Qmail,video'], unnamed: [] }))
    await kubectl(
      'create',
      'deployment',
      name,
      '--image=shop:1',
      '--replicas=0',
      '--',
      'celery',
      '-A',
      'shop',
      'worker',
      ...options,
    );
});

afterAll(() => cluster.stop());

test('`kubectl arpeggio can-stop` approves removing a Celery worker Deployment with no pods only if a ready WorkerPool serves all its queues', async () => {
  const { stdout, stderr } = await plugin('init', '--from=deployment/mail', '--follow', '--no-inspect');
  const path = join(sharedTempFolder(), 'can-stop-pools.yaml');
  writeFileSync(path, stdout);
  expect(await kubectl('apply', '-f', path), stderr).toContain('mail-pool created');
  expect(await canStop('mail')).toMatchObject({ code: 1, stdout: expect.stringContaining('is not ready') as string });

  const ready = { type: 'Ready', status: 'True', reason: 'Ready', message: '', observedGeneration: 1 };
  const status = { conditions: [{ ...ready, lastTransitionTime: '2030-01-01T00:00:00Z' }] };
  await kubectl(
    'patch',
    'workerpool/mail-pool',
    '--subresource=status',
    '--type=merge',
    '-p',
    JSON.stringify({ status }),
  );
  const [mail, both, unnamed] = await Promise.all(['mail', 'both', 'unnamed'].map(canStop));
  expect([mail?.code, both?.code, unnamed?.code]).toEqual([0, 1, 1]);
  expect(mail?.stderr).toContain('its broker was not compared: deployment/mail has no running pod');
  expect(both?.stdout).toContain('the queue video is not served');
  expect(unnamed?.stdout).toContain('are not known: deployment/unnamed has no running pod');
});
