import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest';
import { openBrowser } from '#cli/kubectl/dashboard/open-dashboard.ts';
import { tryCommand } from '../../../tools/cluster/command.ts';
import { buildPlugin } from '../../support/kubernetes/kubectl-plugin.ts';
import { startStubApi, type StubApi } from '../../support/kubernetes/stub-api.ts';

/** `kubectl arpeggio dashboard` with stand-ins for the API server and for `kubectl port-forward`, which needs real pods. */

const bin = mkdtempSync(join(tmpdir(), 'arpeggio-kubectl-'));
let api: StubApi;
let plugin: string;

let isRegistered = true;
beforeEach(() => void (isRegistered = true));

/** Every namespace has a Service with the labels of the chart. That of a tenant comes first. */
function answerOf(path: string): string | undefined {
  if (path.includes('/apiservices/'))
    return isRegistered ? JSON.stringify({ metadata: {}, spec: { service: { namespace: 'tools' } } }) : undefined;
  const namespace = /namespaces\/([\w-]+)\/services/.exec(path)?.[1] ?? 'a-tenant';
  return JSON.stringify({ metadata: {}, items: [{ metadata: { name: 'board', namespace } }] });
}

beforeAll(async () => {
  api = await startStubApi(answerOf);
  const forwarding = '#!/bin/sh\necho "$@" >&2\necho "Forwarding from 127.0.0.1:4242 -> 8080"\nexec sleep 600\n';
  writeFileSync(join(bin, 'kubectl'), forwarding, { mode: 0o755 });
  plugin = join(await buildPlugin(), 'kubectl-arpeggio');
});
afterAll(() => api.stop());

test("`kubectl arpeggio dashboard` prints the address with the caller's token, and exits on Ctrl-C", async () => {
  const env = { ...process.env, KUBECONFIG: api.kubeconfigPath, PATH: `${bin}:${process.env['PATH'] ?? ''}` };
  const child = spawn(process.execPath, [plugin, 'dashboard', '--print'], { env, stdio: ['ignore', 'pipe', 'ignore'] });
  const [said] = (await once(child.stdout, 'data')) as [Buffer];
  expect(said.toString()).toBe('http://127.0.0.1:4242/#token=none\n');
  child.kill('SIGINT');
  expect((await once(child, 'exit'))[0]).toBe(0);
});

test.each([
  { registered: true, args: [], namespace: 'tools' },
  { registered: false, args: [], namespace: 'arpeggio-system' },
  { registered: true, args: ['--arpeggio-namespace=ops'], namespace: 'ops' },
  { registered: true, args: ['--arpeggio-namespace='], namespace: 'tools' },
])(
  "`kubectl arpeggio dashboard` port-forwards to Arpeggio's own namespace ($namespace), and names the missing permission if that is forbidden ($args)",
  async ({ registered, args, namespace }) => {
    isRegistered = registered;
    const refusing = mkdtempSync(join(bin, 'refusing-'));
    writeFileSync(join(refusing, 'kubectl'), '#!/bin/sh\necho "$@ is forbidden" >&2\nexit 1\n', { mode: 0o755 });
    const env = { KUBECONFIG: api.kubeconfigPath, PATH: refusing };
    const { code, stdout, stderr } = await tryCommand(process.execPath, [plugin, 'dashboard', '--print', ...args], {
      env,
    });
    expect([code, stdout]).toEqual([2, '']);
    expect(stderr).toContain(`port-forward -n ${namespace} service/board`);
    expect(stderr).toContain(`pods/portforward in namespace ${namespace}`);
    expect(stderr).toContain('dashboard.ingress');
  },
);

test("`kubectl arpeggio dashboard` port-forwards with the same context and user that its token is for, and shows kubectl's prompts", async () => {
  const asking = mkdtempSync(join(bin, 'asking-'));
  writeFileSync(join(asking, 'kubectl'), '#!/bin/sh\necho "Your code for $@?" >&2\nexit 1\n', { mode: 0o755 });
  writeFileSync(join(asking, 'prod'), 'current-context: prod\ncontexts: [{name: prod}]\n');
  const env = { KUBECONFIG: `${api.kubeconfigPath}:${join(asking, 'prod')}`, PATH: asking };
  const { stderr } = await tryCommand(process.execPath, [plugin, 'dashboard', '--print', '--as=bob'], { env });
  expect(stderr).toMatch(/^Your code for port-forward .* --context=test\b/m);
  expect(stderr).toMatch(/^Your code for port-forward .* --as=bob\b/m);
  expect(stderr).toContain('warning: a browser cannot impersonate bob');
});

test('`kubectl arpeggio dashboard` opens the browser at a single-use URL without the token, which redirects to the URL with the token', async () => {
  const address = 'http://127.0.0.1:4242/#token=secret';
  let given = '';
  let led: string | null = '';
  const isOpen = await openBrowser(address, (_command, args) => {
    given = args.at(-1) ?? '';
    void fetch(given, { redirect: 'manual' }).then(({ headers }) => (led = headers.get('location')));
    return spawn(process.execPath, ['--version'], { stdio: 'ignore' });
  });
  expect([isOpen, given.includes('secret')]).toEqual([true, false]);
  await expect.poll(() => led).toBe(address);
  await expect(fetch(given)).rejects.toThrow();
});
