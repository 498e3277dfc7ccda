import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { REPOSITORY } from '../../tools/cluster/folders.ts';
import { WORKER_IMAGE } from '../../tools/cluster/images.ts';
import { buildUserImage } from '../../tools/cluster/user-image.ts';
import { buildPlugin, pluginOf, type Plugin } from '../support/kubernetes/kubectl-plugin.ts';
import type { EffectsLab } from './effects-lab.ts';

const IMAGE = 'arpeggio.dev/django-shop:1';

/** Sends a task as the site would, and reads its result from the table of django-celery-results. */
const USE_SHOP = `
import shop, django
django.setup()
from django_celery_results.models import TaskResult
from shop.tasks import receipt
result = receipt.delay()
print(result.get(timeout=120), TaskResult.objects.get(task_id=result.id).status)`;

/** `kubectl arpeggio init` in a namespace of its own that enforces Pod Security `restricted`. */
export function testInit(lab: EffectsLab): void {
  const scratch = mkdtempSync(join(tmpdir(), 'arpeggio-init-'));
  let plugin: Plugin;
  const init = (...words: readonly string[]) => plugin('init', ...words, '-n', lab.namespace);
  const leftPods = () => lab.kubectl('get', 'pods', '-l', 'app.kubernetes.io/name=arpeggio-init', '-o', 'name');
  const apply = async (yaml: string): Promise<void> => {
    writeFileSync(join(scratch, 'objects.yaml'), yaml);
    await lab.kubectl('apply', '-f', join(scratch, 'objects.yaml'));
  };

  beforeAll(async () => {
    const { cluster, kubectl } = lab.stage;
    plugin = pluginOf(cluster, await buildPlugin());
    await cluster.loadImage(await buildUserImage(join(REPOSITORY, 'test/cluster/django-shop'), IMAGE));
    await kubectl.run(['create', 'namespace', lab.namespace]);
    const redis = readFileSync(join(REPOSITORY, 'examples/celery-app/redis.yaml'), 'utf8');
    await apply(redis.replaceAll('celery-app', lab.namespace));
    await lab.kubectl('rollout', 'status', 'deployment/redis', '--timeout=5m');
    await kubectl.run(['label', 'namespace', lab.namespace, 'pod-security.kubernetes.io/enforce=restricted']);
    await lab.kubectl('create', 'secret', 'generic', 'shop', '--from-literal=SHOP_SECRET=s');
  });
  afterAll(() => rmSync(scratch, { recursive: true }));

  test('`arpeggio init` generates working pools for a Django project with an entrypoint, its own result backend and a queue named in a task decorator', async () => {
    const { code, stdout, stderr } = await init(IMAGE, '--app', 'shop', '--env-from', 'secret/shop');
    expect(code, stderr).toBe(0);
    await apply(stdout);
    const status = await lab.run('receipt', { task: 'shop.tasks.receipt' });
    expect(status).toMatchObject({ state: 'Succeeded', result: 'mail' });
    // The table is in the worker's pod, and exists only if the entrypoint has run there.
    const said = await lab.kubectl('exec', 'deployment/shop', '--', 'python', '-c', USE_SHOP);
    expect(said.trim()).toBe('mail SUCCESS');
    const { conditions } = await lab.poolStatus('shop');
    expect(conditions).toContainEqual(expect.objectContaining({ type: 'SettingsSafe', reason: 'AllSafe' }));
  });

  test('`arpeggio init` skips an image entrypoint that ignores its arguments, and notes this in the generated file', async () => {
    const { stdout, stderr } = await init(IMAGE, '--app=shop', '--env=SHOP_SECRET=s', '--env=SHOP_IGNORES_ARGUMENTS=1');
    expect(stdout, stderr).toContain('ENTRYPOINT did not start Python');
    expect(stdout).toContain('keep: [ResultBackend]');
  });

  test.each([
    { words: ['registry.invalid/shop:1', '--app=shop'], says: /cannot pull the image .*--image-pull-secret/ },
    { words: [WORKER_IMAGE, '--app=shop', '--no-entrypoint'], says: /cannot start python or .*python3 .*--python/ },
    { words: [IMAGE, '--app=shop', '--no-entrypoint'], says: /cannot be imported: KeyError: 'SHOP_SECRET'.*--env/ },
    { words: [IMAGE, '--app=shop', '--env-from=secret/none'], says: /secret "none" not found/ },
  ])(
    '`arpeggio init` explains why it cannot inspect an image, and leaves no pod behind: $says',
    async ({ words, says }) => {
      const { code, stdout, stderr } = await init(...words);
      expect({ code, stdout }).toEqual({ code: 2, stdout: '' });
      expect(stderr).toMatch(says);
      await lab.kubectl('wait', '--for=delete', 'pods', '-l', 'app.kubernetes.io/name=arpeggio-init', '--timeout=2m');
      expect(await leftPods()).toBe('');
    },
  );
}
