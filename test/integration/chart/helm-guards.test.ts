// What keeps Helm from destroying work: the refusals of a hook Workflow, of an uninstall and of a rollback.
import { cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { V1Pod, V1Secret } from '@kubernetes/client-node';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { startApiCluster, type ApiCluster } from '../../../tools/cluster/api-level.ts';
import { tryCommand } from '../../../tools/cluster/command.ts';
import { REPOSITORY } from '../../../tools/cluster/folders.ts';
import { operatorName, operatorNamespace } from '../../support/kubernetes/chart.ts';
import { helm3Folder } from '../../support/kubernetes/helm-3.ts';
import { kubectlOf, type Kubectl } from '../../support/kubernetes/kubectl.ts';
import { openTestNamespace, type TestNamespace } from '../../support/kubernetes/namespace.ts';
import { startTestOperator } from '../../support/operator.ts';
import { startRedis, type RunningRedis } from '../../support/redis.ts';
import { brokerKeysOf } from '../../support/redis/clients.ts';
import { inFullRun } from '../../support/vitest/full-run.ts';

const chart = join(REPOSITORY, 'charts/arpeggio');
const keySecret = `${operatorName}-key`;
const patiently = { timeout: 60_000 };
/** No node takes the pods, so the test runs the operator and the hook itself, with their account. */
const values = 'dataApi.enabled=false,dashboard.enabled=false,nodeSelector.no=node,watchNamespaces={shop}';

describe.each([{ version: 4 }, ...inFullRun({ version: 3 })])('with Helm $version', ({ version }) => {
  let cluster: ApiCluster;
  let server: RunningRedis;
  let kubectl: Kubectl;
  let shop: TestNamespace;
  let program: string;
  let kubeconfigPath: string;

  const helm = (line: string) => tryCommand(program, line.split(' '), { env: { KUBECONFIG: cluster.kubeconfigPath } });
  const ofArpeggio = (line: string) => helm(`${line} -n ${operatorNamespace}`);
  const install = (from: string) => ofArpeggio(`upgrade --install arpeggio ${from} --set ${values}`);
  const lastRevision = async () =>
    (JSON.parse((await ofArpeggio('history arpeggio -o json')).stdout) as object[]).at(-1);
  const patch = (object: string, spec: object) =>
    kubectl(['patch', object, '-n', 'shop', '--type=merge', '-p', JSON.stringify({ spec })]);
  const start = async () => {
    const operatorEnvironment = {
      ARPEGGIO_WORKER_IMAGE: 'worker',
      ARPEGGIO_WATCH_NAMESPACES: 'shop',
      ARPEGGIO_LEASE_NAME: operatorName,
    };
    const started = await startTestOperator({ kubeconfigPath, operatorEnvironment });
    onTestFinished(() => started.stop());
    return started;
  };

  beforeAll(async () => {
    [cluster, server] = await Promise.all([startApiCluster(), startRedis()]);
    kubectl = kubectlOf(cluster);
    program = version === 3 ? join(await helm3Folder(), 'helm') : cluster.helm;
    shop = await openTestNamespace(cluster.api, 'shop', server.connection(1));
    await kubectl(['create', 'namespace', operatorNamespace]);
    await kubectl(['label', 'namespace', operatorNamespace, 'pod-security.kubernetes.io/enforce=restricted']);
    expect(await install(chart)).toMatchObject({ code: 0 });
    await kubectl(['wait', '--for=condition=Established', 'crd', '--all']);
    kubeconfigPath = await cluster.asServiceAccount(operatorNamespace, operatorName);
    await shop.create('TaskQueue', 'default', {});
  }, 240_000);
  afterAll(() => Promise.all([cluster.stop(), server.stop()]));

  test('a hook Workflow that Helm would delete at once is refused, unless Argo CD creates it', async () => {
    const hookWith = (policy: string) => ({
      apiVersion: 'arpeggio.dev/v1alpha1',
      kind: 'Workflow',
      metadata: { name: 'hook', annotations: { 'helm.sh/hook': 'post-install', 'helm.sh/hook-delete-policy': policy } },
      spec: { task: 'reindex' },
    });
    const deleted = hookWith('before-hook-creation, hook-succeeded');
    const createAs = (manager: string) =>
      kubectl(['create', '-n', 'shop', '--dry-run=server', `--field-manager=${manager}`, '-f', '-'], deleted);
    await expect.poll(() => createAs('fleetagent').catch(String), patiently).toContain('hook-delete-policy');
    expect(await createAs('argocd-controller')).toContain('created');

    const app = join(cluster.folder, 'app');
    mkdirSync(join(app, 'templates'), { recursive: true });
    writeFileSync(join(app, 'Chart.yaml'), 'apiVersion: v2\nname: app\nversion: 1.0.0\n');
    const installApp = (name: string, hook: object) => {
      writeFileSync(join(app, 'templates/hook.yaml'), JSON.stringify(hook));
      return helm(`install ${name} ${app} -n shop`);
    };
    expect((await installApp('refused', deleted)).stderr).toContain(
      'remove hook-succeeded from the annotation helm.sh/hook-delete-policy',
    );
    expect(await installApp('kept', hookWith('before-hook-creation'))).toMatchObject({ code: 0 });
    await kubectl(['delete', 'workflow/hook', '-n', 'shop']);
  });

  /** Runs the hook's program as its pod would, and reports the outcome as a kubelet would. */
  async function withHook(line: string) {
    const ended = ofArpeggio(line);
    const pods = `/api/v1/namespaces/${operatorNamespace}/pods`;
    const pending = async () => {
      const selectors = 'labelSelector=job-name&fieldSelector=status.phase%3DPending';
      return ((await cluster.api.expect('GET', `${pods}?${selectors}`)) as { items: V1Pod[] }).items[0];
    };
    await expect.poll(pending, patiently).toBeDefined();
    const { metadata, spec } = (await pending())!;
    const { command, args = [] } = spec!.containers[0]!;
    const script = command!.at(-1)!.replace(/^\/app\/(.*)\.mjs$/, 'operator/$1.ts');
    const options = { cwd: REPOSITORY, env: { KUBECONFIG: kubeconfigPath } };
    const hook = await tryCommand(process.execPath, [script, ...args], options);
    const status = { phase: hook.code === 0 ? 'Succeeded' : 'Failed' };
    await cluster.api.call('PATCH', `${pods}/${metadata!.name!}/status`, { status }, 'application/merge-patch+json');
    return { ...(await ended), log: hook.stderr };
  }

  test('a rollback or a downgrade is refused only while an object uses a field that it would erase', async () => {
    const newer = join(cluster.folder, 'newer');
    cpSync(chart, newer, { recursive: true });
    const edit = (path: string, pattern: RegExp, replacement: string) =>
      writeFileSync(join(newer, path), readFileSync(join(newer, path), 'utf8').replace(pattern, replacement));
    edit('Chart.yaml', /^appVersion: .*/m, 'appVersion: 99.0.0');
    const fields = '$1colour: { type: string }\n$1shade: { type: string, default: dark }\n$&';
    edit('templates/crds/taskqueues.yaml', /^( +)leaving:$/m, fields);
    expect(await install(newer)).toMatchObject({ code: 0 });
    const stored = () => kubectl(['get', 'tq/default', '-n', 'shop', '-o', 'jsonpath={.spec.colour} {.spec.shade}']);
    await expect.poll(() => patch('tq/default', { colour: 'red' }).then(stored), patiently).toBe('red dark');

    const downgrade = await withHook(`upgrade arpeggio ${chart} --set ${values}`);
    expect(downgrade.code).toBe(1);
    const refused = await withHook('rollback arpeggio 1');
    expect(refused.stderr).toContain('arpeggio-check-fields');
    expect(refused.log.split('\n').slice(1, -2)).toEqual(['TaskQueue shop/default: spec.colour']);
    expect(await stored()).toBe('red dark');

    await patch('tq/default', { colour: null });
    expect(await withHook('rollback arpeggio 1')).toMatchObject({ code: 0, log: '' });
    await expect.poll(stored, patiently).toBe(' ');
  }, 480_000);

  test('the operator may create its key Secret by server-side apply, and no other Secret in any way', async () => {
    const asOperator = kubectlOf(cluster, kubeconfigPath);
    const secretNamed = (name: string) =>
      JSON.stringify({ apiVersion: 'v1', kind: 'Secret', metadata: { name, namespace: operatorNamespace } });
    const apply = ['apply', '--server-side', '--validate=false', '-f', '-'];
    for (const name of ['other', keySecret])
      expect(await asOperator.refused(['create', '--validate=false', '-f', '-'], secretNamed(name))).toContain(
        'cannot create',
      );
    expect(await asOperator.refused(apply, secretNamed('other'))).toContain('cannot patch');
    const watch = `/api/v1/namespaces/${operatorNamespace}/secrets?watch=true&timeoutSeconds=1`;
    expect(await asOperator.refused(['get', '--raw', watch])).toContain('cannot watch');
  });

  test('the operator restores its keys after an upgrade by replacement and after a deletion, and Helm still owns the Secret', async () => {
    const operator = await start();
    const path = `/api/v1/namespaces/${operatorNamespace}/secrets/${keySecret}`;
    const read = async () => (await cluster.api.call('GET', path)).body as V1Secret;
    const keys = async () => Object.values((await read()).data ?? {});
    const upgrade = (flags: string) => ofArpeggio(`upgrade arpeggio ${chart} --set ${values} ${flags}`);
    expect(await upgrade('--set commonLabels.build=one')).toMatchObject({ code: 0 });
    const { metadata: before, data } = await read();
    await cluster.api.expect('DELETE', path);
    await expect.poll(keys, patiently).toEqual([data?.['key']]);
    expect((await read()).metadata).toMatchObject({ labels: before?.labels, annotations: before?.annotations });
    expect(await upgrade('--set commonLabels.build=two')).toMatchObject({ code: 0 });
    await operator.stop();
    expect(await read()).toMatchObject({ metadata: { labels: { build: 'two' } }, data });

    await cluster.api.call('PATCH', path, { data: { restored: 'a2V5' } }, 'application/merge-patch+json');
    await start();
    expect(await upgrade(version === 3 ? '--force' : '--force-replace --server-side=false')).toMatchObject({ code: 0 });
    await expect.poll(keys, patiently).toEqual(['a2V5', data?.['key']]);
    expect((await read()).data).not.toHaveProperty('restored');
  }, 480_000);

  test('an uninstall is refused while work needs the operator or is not known, and leaves the release deployed', async () => {
    const report = `/api/v1/namespaces/${operatorNamespace}/configmaps/${operatorName}-work`;
    const untilReported = (data: object | undefined) =>
      expect
        .poll(async () => ((await cluster.api.call('GET', report)).body as { data?: object }).data, patiently)
        .toEqual(data);
    const expectRefusal = async (why: string) => {
      await untilReported({ shop: why });
      const { code, stderr } = await ofArpeggio('uninstall arpeggio');
      expect(stderr).toContain(`shop (${why}). Run kubectl arpeggio leave -A`);
      expect(stderr).toContain('--no-hooks');
      expect(code).toBe(1);
    };
    const operator = await start();
    await shop.create('Workflow', 'waits', { task: 'add', queue: 'default' });
    await expectRefusal('runs have not ended');
    expect(await lastRevision()).toMatchObject({ status: 'deployed' });
    await kubectl(['delete', 'workflow/waits', '-n', 'shop']);

    await shop.create('TaskQueue', 'canvases', { canvases: {} });
    await untilReported({ shop: 'clients send canvases to TaskQueue canvases' });
    await patch('tq/canvases', { leaving: true });
    await untilReported({ shop: '' });
    await kubectl(['delete', 'tq/canvases', '-n', 'shop']);

    const redis = brokerKeysOf(server.connection(1));
    await redis.hset('arp:eta:entries:default', 'entry', '');
    await redis.zadd('arp:eta:queues', Date.now() + 86_400_000, 'default');
    await untilReported({ shop: 'TaskQueue default has scheduled or keyed messages' });
    await redis.del('arp:eta:entries:default');
    await untilReported({ shop: '' });

    await operator.stop();
    await expectRefusal('not known, because the operator stopped');
    await start();
    await untilReported({ shop: '' });
    await server.stop();
    await expectRefusal('not known, because TaskQueue default cannot be counted');

    await kubectl(['delete', 'tq/default', '-n', 'shop']);
    await untilReported(undefined);
    expect(await ofArpeggio('uninstall arpeggio')).toMatchObject({ code: 0 });
    expect((await cluster.api.call('GET', report)).status).toBe(404);
  }, 300_000);

  test('the report of unfinished work does not keep its namespace from being deleted', async () => {
    expect(await install(chart)).toMatchObject({ code: 0 });
    const report = ['configmap', `${operatorName}-work`, '-n', operatorNamespace];
    await kubectl(['create', ...report, '--from-literal=shop=runs have not ended']);
    const tryDelete = () => kubectl(['delete', ...report, '--dry-run=server']).catch(String);
    await expect.poll(tryDelete, patiently).toContain('work still needs the operator');
    await kubectl(['delete', 'namespace', operatorNamespace, '--timeout=90s']);
  });
});
