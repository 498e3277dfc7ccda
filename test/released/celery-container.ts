import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import type { V1Container, V1EnvVar } from '@kubernetes/client-node';
import { REPOSITORY } from '../../tools/cluster/folders.ts';
import { until, type KubeApi } from '../../tools/cluster/kube-api.ts';
import { startBoundProcess, type BoundProcess } from '../support/processes/bound-process.ts';
import { celeryPython } from '../support/celery/celery.ts';
import { mountLauncher } from '../support/celery/mount-launcher.ts';
import { namespace } from './connections.ts';
import { readLauncherConfigMaps } from './read-objects.ts';
import { launcherFileIn } from './released-launcher.ts';

export interface Pod {
  readonly metadata: { readonly name: string; readonly uid: string; readonly namespace: string };
  readonly spec: { readonly containers: readonly [V1Container] };
}

/** Waits for the first pod of a pool. The cluster only simulates it. */
export async function podOf(api: KubeApi, pool: string): Promise<Pod> {
  const path = `/api/v1/namespaces/${namespace}/pods?labelSelector=arpeggio.dev/pool=${pool}`;
  const pods: Pod[] = [];
  await until(`pool ${pool} has a pod`, 90_000, async () => {
    const { items } = (await api.expect('GET', path)) as { items: readonly Pod[] };
    return pods.push(...items) > 0;
  });
  return pods[0]!;
}

/**
 * Runs the container of a Celery pod as its kubelet would, with the app `test/integration/celery/pods.py`. Command and
 * environment come from the pod alone. `connection` is the content of its Secret.
 */
export async function startContainer(
  { metadata, spec }: Pod,
  connection: Readonly<Record<string, string>>,
  api: KubeApi,
): Promise<BoundProcess> {
  const { command = [], args = [], env = [] } = spec.containers[0];
  const launcherFile = launcherFileIn(await readLauncherConfigMaps(api), command.at(-1));
  const mounted = mkdtempSync(join(tmpdir(), 'arpeggio-connection-'));
  for (const [key, value] of Object.entries(connection)) writeFileSync(join(mounted, key), value);
  const fields = new Map(Object.entries(metadata).map(([key, value]) => [`metadata.${key}`, value]));
  const valueOf = ({ value, valueFrom }: V1EnvVar): string =>
    value ?? connection[valueFrom?.secretKeyRef?.key ?? ''] ?? fields.get(valueFrom?.fieldRef?.fieldPath ?? '') ?? '';
  const [program = '', ...words] = [...command, ...args].map((word) => word.replaceAll('$$', '$'));
  const container = startBoundProcess(
    [join(dirname(await celeryPython({})), program), ...mountLauncher(words, mounted, { file: () => launcherFile })],
    {
      cwd: join(REPOSITORY, 'test', 'integration', 'celery'),
      env: {
        ...Object.fromEntries(env.map((variable) => [variable.name, valueOf(variable)])),
        ARPEGGIO_CONNECTION_DIR: mounted,
        PYTHONDONTWRITEBYTECODE: '1',
        C_FORCE_ROOT: '1',
      },
    },
  );
  container.child.once('exit', () => rmSync(mounted, { recursive: true, force: true }));
  return container;
}
