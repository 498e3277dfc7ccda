import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { shellQuote } from '#core/reports/why/suggested-commands.ts';
import { controlPlaneBinary } from '../../../tools/cluster/binary.ts';
import { makeCertificates } from '../../../tools/cluster/certificates.ts';
import { tryCommand } from '../../../tools/cluster/command.ts';
import { buildPlugin } from '../../support/kubernetes/kubectl-plugin.ts';
import { casesFor, helperMark, type Case } from './kubeconfig-cases.ts';
import { startMocks, type Seen } from './kubeconfig-mocks.ts';

/** The real kubectl and the plugin get the same files, variables and options. Mocks note where each goes, and as whom. */

const folder = mkdtempSync(join(tmpdir(), 'arpeggio-kubeconfig-'));
const pki = join(folder, 'pki');
const binary = await controlPlaneBinary();
await makeCertificates(binary, pki, [
  { name: 'server', commonName: 'server', hosts: ['127.0.0.1', '0.0.0.0'] },
  { name: 'named', commonName: 'named', hosts: ['api.example', '192.0.2.1'] },
  { name: 'ann', commonName: 'ann' },
  { name: 'bob', commonName: 'bob' },
]);
const bin = mkdtempSync(join(folder, 'bin-'));
symlinkSync(join(await buildPlugin(), 'kubectl-arpeggio'), join(bin, 'kubectl-arpeggio'));
symlinkSync(binary, join(bin, 'kubectl'));
const mocks = await startMocks(pki);

afterAll(() => {
  mocks.stop();
  rmSync(folder, { recursive: true });
});

function homeWith(files: Case['files']): string {
  const home = mkdtempSync(join(folder, 'home-'));
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(home, name)), { recursive: true });
    writeFileSync(
      join(home, name),
      typeof content === 'string' || Buffer.isBuffer(content) ? content : JSON.stringify(content),
      { mode: 0o755 },
    );
  }
  return home;
}

async function run(
  command: readonly string[],
  given: Case,
): Promise<{ seen: Seen; said: string; code: number | null }> {
  const { files, env = { KUBECONFIG: 'config' }, args = [], isOnTerminal = false } = given;
  const home = homeWith(files);
  // Nothing of this machine's environment is passed on. Without a server kubectl goes to KUBERNETES_MASTER, so to a mock.
  const variables = Object.entries({
    HOME: home,
    NODE_COMPILE_CACHE: join(folder, 'compiled'),
    PATH: [bin, dirname(process.execPath), '/usr/bin', '/bin'].join(':'),
    KUBERNETES_MASTER: `http://127.0.0.1:${mocks.ports.plain}`,
    ...env,
  }).map(([name, value]) => `${name}=${value}`);
  const words = [...command, ...args];
  const line = isOnTerminal ? ['script', '-qec', words.map(shellQuote).join(' '), '/dev/null'] : words;
  const { code, stdout, stderr } = await tryCommand('env', ['-i', ...variables, ...line], { cwd: home });
  const said = stdout + stderr;
  const told = said.split(/\r?\n/).filter((each) => each.startsWith(helperMark));
  // kubectl runs a failing helper once for each of its requests.
  const helper = [...new Set(told)].map((each): unknown => JSON.parse(each.slice(helperMark.length)));
  return { seen: { server: undefined, proxy: undefined, ...mocks.take(), helper }, said, code };
}

test.each(casesFor(mocks, pki))(
  'the kubectl plugin reads the kubeconfig and connects exactly as kubectl does: $rule',
  async (given) => {
    // This command asks for no discovery first.
    const kubectl = await run(['kubectl', 'create', 'token', 'nightly'], given);
    const plugin = await run(['kubectl-arpeggio', 'cancel', 'nightly'], given);
    expect(plugin.seen, `${kubectl.said}\n${plugin.said}`).toEqual(kubectl.seen);
    const { outcome } = given;
    const expected = Object.entries(typeof outcome === 'string' ? { server: undefined } : outcome);
    for (const [name, value] of expected) expect({ [name]: plugin.seen[name] }).toMatchObject({ [name]: value });
    expect(plugin.said).toContain(typeof outcome === 'string' ? outcome : 'refused by the mock');
    expect([plugin.code, plugin.said]).toEqual([2, expect.not.stringMatching(/Warning:|\n\s+at /) as string]);
  },
);
