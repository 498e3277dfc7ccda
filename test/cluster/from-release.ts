import { symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { pinnedName, type Release } from '../../scripts/release/release.ts';
import { REDIS_IMAGE } from '../../tools/cluster/redis-image.ts';
import { typed, version } from '../integration/install/users-shell.ts';
import { testReleaseFiles } from './release-files.ts';

type Site = {
  readonly registry: string;
  readonly baseImage: string;
  readonly kubeconfig: string;
  readonly kubectl: string;
};

/** All that the user brings: a Redis, tasks for the released worker image, a queue and a pool. */
const USERS_OWN = `
apiVersion: v1
kind: Pod
metadata: {name: redis, labels: {app: redis}}
spec:
  terminationGracePeriodSeconds: 1
  containers:
    - {name: redis, image: "${REDIS_IMAGE}", command: [redis-server, --protected-mode, "no", --save, ""]}
---
apiVersion: v1
kind: Service
metadata: {name: redis}
spec: {selector: {app: redis}, ports: [{port: 6379}]}
---
apiVersion: v1
kind: Secret
type: arpeggio.dev/connection
metadata: {name: arpeggio}
stringData: {broker: "redis://redis.released.svc:6379/0", results: "redis://redis.released.svc:6379/0"}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: tasks}
data:
  tasks.ts: "export const add = (x: number, y: number): number => x + y;"
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata: {name: default}
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata: {name: plain}
spec:
  queues: [default]
  replicas: 1
  volumes: [{name: tasks, mountPath: /app/tasks, configMap: {name: tasks}}]
`;

const WORKFLOW = `
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata: {name: sum}
spec:
  chain: [{task: add, args: [20, 20]}, {task: add, args: [2]}]
`;

/** Makes and publishes a release, installs from its files alone, and leaves the cluster as it was. */
export function fromRelease(site: () => Site): void {
  describe('a published release of Arpeggio', () => {
    const released = testReleaseFiles(site);

    test('runs a Workflow on its published images, using only its install.yaml and its kubectl plugin', async () => {
      const cwd = released.scratch();
      symlinkSync(site().kubectl, join(cwd, 'kubectl'));
      writeFileSync(join(cwd, 'own.yaml'), USERS_OWN);
      writeFileSync(join(cwd, 'workflow.yaml'), WORKFLOW);
      const run = (command: string): Promise<string> =>
        typed(command, { cwd, bin: cwd, env: { KUBECONFIG: site().kubeconfig, DIST: released.dist } });
      onTestFinished(async () => {
        // The operator must still run while the user's objects go.
        await run('kubectl delete namespace released --ignore-not-found --timeout=280s');
        await run('kubectl delete -f $DIST/install.yaml --ignore-not-found --timeout=280s');
        expect(await run('kubectl get apiservices,crds,clusterroles -o name')).not.toContain('arpeggio');
      }, 600_000);

      const arch = process.arch === 'arm64' ? 'arm64' : 'amd64';
      await run(`tar -xzf $DIST/kubectl-arpeggio-${version}-linux-${arch}.tar.gz`);
      await run('kubectl apply -f $DIST/install.yaml');
      await run('kubectl wait --for=condition=Available -n arpeggio-system deployment --all --timeout=500s');
      await run('kubectl create namespace released');
      // A pod is refused until its namespace has this account.
      await run('kubectl wait --for=create -n released serviceaccount/default --timeout=120s');
      await run('kubectl apply -n released -f own.yaml');
      await run('kubectl wait --for=condition=Ready -n released taskqueue/default workerpool/plain --timeout=280s');
      await run('kubectl arpeggio submit -n released workflow.yaml --watch');
      expect(await run('kubectl arpeggio result -n released sum')).toBe('42\n');

      const { images } = JSON.parse(await run('cat $DIST/release.json')) as Release;
      const running = await run(`kubectl get pods -A -o jsonpath='{.items[*].spec.containers[*].image}'`);
      expect(new Set(running.split(' ').filter((name) => name.startsWith(site().registry)))).toEqual(
        new Set(Object.values(images).map(pinnedName)),
      );
    });
  });
}
