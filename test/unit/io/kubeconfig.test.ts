import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, describe, expect, test, vi } from 'vitest';
import {
  credentialsIn,
  loadKubeconfig,
  programCredentials,
  environmentProxy,
} from '#io/kube/kubeconfig/load-kubeconfig.ts';

/** What cannot be compared with kubectl in `test/integration/cli/kubectl-kubeconfig.test.ts`. Nothing here connects. */

const top = mkdtempSync(join(tmpdir(), 'arpeggio-kubeconfig-'));
afterAll(() => rmSync(top, { recursive: true }));
afterEach(() => void vi.useRealTimers());

function folderWith(files: Readonly<Record<string, string>>): string {
  const folder = mkdtempSync(join(top, 'files-'));
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text, { mode: 0o755 });
  return folder;
}

const configOf = (user: object): string =>
  JSON.stringify({
    'current-context': 'dev',
    clusters: [{ name: 'dev', cluster: { server: 'https://dev.invalid', 'insecure-skip-tls-verify': true } }],
    users: [{ name: 'ann', user }],
    contexts: [{ name: 'dev', context: { cluster: 'dev', user: 'ann' } }],
  });

test('loading a kubeconfig fails if none exists, instead of falling back to localhost:8080', () => {
  const home = folderWith({});
  expect(() => loadKubeconfig({}, { env: { HOME: home } })).toThrow(
    `no cluster is configured: ${home}/.kube/config does not exist; set KUBECONFIG`,
  );
});

test('the error for a malformed kubeconfig gives the line number but does not quote the file, which may hold a token', () => {
  const path = join(folderWith({ config: 'users:\n- user: {token: secret\n' }), 'config');
  expect(() => credentialsIn(path)).toThrow(/^(?!.*secret).*config: line \d/s);
});

describe('Kubernetes credentials inside a pod', () => {
  const pod = () => {
    const accountFolder = folderWith({ token: 'first\n', 'ca.crt': 'authority', namespace: 'ml' });
    const proxy = 'http://proxy.invalid';
    const env = {
      HOME: '/dev/null',
      KUBERNETES_SERVICE_HOST: 'fd00::1',
      KUBERNETES_SERVICE_PORT: '443',
      HTTPS_PROXY: proxy,
    };
    return { accountFolder, env, proxy };
  };

  test('the operator uses its ServiceAccount, and no proxy', async () => {
    const { env, accountFolder } = pod();
    expect(await programCredentials(env, accountFolder).read()).toEqual({
      server: 'https://[fd00::1]',
      tls: { ca: 'authority' },
      headers: { authorization: 'Bearer first' },
      proxy: undefined,
    });
  });

  test("the kubectl plugin uses the configured proxy and the pod's namespace, as kubectl does", async () => {
    const { proxy, ...around } = pod();
    const { credentials, namespace } = loadKubeconfig({}, around);
    expect([(await credentials.read()).proxy, namespace]).toEqual([proxy, 'ml']);
  });

  test('a kubeconfig takes precedence over the ServiceAccount', async () => {
    const { env, accountFolder, proxy } = pod();
    const KUBECONFIG = join(folderWith({ config: configOf({ token: 'mine' }) }), 'config');
    const read = await programCredentials({ ...env, KUBECONFIG }, accountFolder).read();
    expect(read).toMatchObject({ server: 'https://dev.invalid', headers: { authorization: 'Bearer mine' }, proxy });
  });

  test("a kubeconfig context whose cluster is missing is an error, and does not fall back to the pod's own cluster", () => {
    const { env, accountFolder } = pod();
    const KUBECONFIG = join(
      folderWith({ config: configOf({}).replace('"cluster":"dev"', '"cluster":"gone"') }),
      'config',
    );
    expect(() => programCredentials({ ...env, KUBECONFIG }, accountFolder)).toThrow('no server for cluster "gone"');
  });

  test('a rotated ServiceAccount token is used right after a 401, and otherwise within ten seconds', async () => {
    vi.useFakeTimers({ toFake: ['Date'] });
    const { env, accountFolder } = pod();
    const source = programCredentials(env, accountFolder);
    const first = await source.read();
    writeFileSync(join(accountFolder, 'token'), 'second');
    expect(await source.read()).toBe(first);
    source.refused(first);
    expect((await source.read()).headers).toEqual({ authorization: 'Bearer second' });
    writeFileSync(join(accountFolder, 'token'), 'third');
    vi.advanceTimersByTime(10_000);
    expect((await source.read()).headers).toEqual({ authorization: 'Bearer third' });
  });
});

describe("a token from a kubeconfig's credential plugin", () => {
  /** Its token is the number of its runs. */
  function counting(expirationTimestamp?: string) {
    const apiVersion = 'client.authentication.k8s.io/v1beta1';
    const answer = JSON.stringify({ apiVersion, status: { token: '%s', expirationTimestamp } });
    const login = `#!/bin/sh\necho >> "$0.runs"\nprintf '${answer}' $(wc -l < "$0.runs")\n`;
    const folder = folderWith({ login, config: configOf({ exec: { apiVersion, command: './login' } }) });
    const env = { HOME: folder, PATH: process.env['PATH'] };
    return loadKubeconfig({ kubeconfig: join(folder, 'config') }, { env }).credentials;
  }

  test('is shared by concurrent calls, and is reused until it expires', async () => {
    vi.useFakeTimers({ toFake: ['Date'], now: Date.parse('2030-01-01T00:00:00Z') });
    const source = counting('2030-01-01T01:01:00+01:00');
    expect(await Promise.all([source.token(), source.token()])).toEqual(['1', '1']);
    vi.advanceTimersByTime(59_000);
    expect(await source.token()).toBe('1');
    vi.advanceTimersByTime(1_000);
    expect(await source.token()).toBe('2');
  });

  test('without an expiry is reused until the API server rejects it, and is then fetched again only once', async () => {
    vi.useFakeTimers({ toFake: ['Date'] });
    const source = counting();
    const first = await source.read();
    vi.advanceTimersByTime(86_400_000);
    expect(await source.token()).toBe('1');
    source.refused(first);
    expect(await source.token()).toBe('2');
    source.refused(first);
    expect(await source.token()).toBe('2');
  });

  test('is refreshed by running kubectl if it is an expired OIDC id-token', async () => {
    const jwt = (exp: number): string => `e30.${Buffer.from(JSON.stringify({ exp })).toString('base64url')}.c2ln`;
    const config = (exp: number) => configOf({ 'auth-provider': { name: 'oidc', config: { 'id-token': jwt(exp) } } });
    const kubectl = '#!/bin/sh\necho "$@" > "$HOME/asked"\ncp "$HOME/renewed" "$KUBECONFIG"\n';
    const folder = folderWith({ kubectl, config: config(1), renewed: config(4e9) });
    const env = { HOME: folder, KUBECONFIG: join(folder, 'config'), PATH: `${folder}:/usr/bin:/bin` };
    expect(await loadKubeconfig({}, { env }).credentials.token()).toBe(jwt(4e9));
    expect(readFileSync(join(folder, 'asked'), 'utf8')).toBe('get --raw=/version --context=dev\n');
  });
});

test.each([
  ['example.com', 'example.com', true],
  ['example.com', 'api.example.com', true],
  ['example.com', 'myexample.com', false],
  ['.example.com', 'example.com', false],
  ['*.Example.com', 'api.example.com', true],
  ['example.com:443', 'example.com', true],
  ['example.com:443', 'example.com:6443', false],
  ['10.0.0.0/8', '10.1.2.3', true],
  ['10.0.0.0/8', '11.1.2.3', false],
  ['10.0.0.0/99', '10.0.0.0', false],
  ['2.3', '10.1.2.3', false],
  ['fd00::/8', '[fd00::1]', true],
  ['[fd00:0::1]:6443', '[fd00::1]:6443', true],
  ['*', 'example.com', true],
  ['', 'localhost', true],
  ['', '[::1]', true],
  [',', 'example.com', false],
])(
  'the Kubernetes client bypasses the proxy only for hosts that match NO_PROXY (NO_PROXY: %s, host: %s, bypassed: %s)',
  (NO_PROXY, host, isDirect) => {
    const proxy = environmentProxy(new URL(`https://${host}`), { HTTPS_PROXY: 'a:1', https_proxy: 'b:1', NO_PROXY });
    expect(proxy).toBe(isDirect ? undefined : 'http://a:1');
  },
);
