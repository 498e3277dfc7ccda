import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, type AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { tryCommand } from '../../../tools/cluster/command.ts';
import { REPOSITORY } from '../../../tools/cluster/folders.ts';
import { writeState } from '../../../tools/cluster/state.ts';

test.each([
  { command: 'status', says: 'it is broken. To replace it' },
  { command: 'kubeconfig', says: 'no cluster is up' },
])(
  "after a reboot, the test cluster's `$command` command fails instead of using the old cluster's stale address",
  async ({ command, says }) => {
    let connections = 0;
    const stranger = createServer((socket) => {
      connections += 1;
      socket.destroy();
    });
    await once(stranger.listen(0, '127.0.0.1'), 'listening');
    const folder = mkdtempSync(join(tmpdir(), 'arpeggio-stale-'));
    onTestFinished(() => {
      stranger.close();
      rmSync(folder, { recursive: true });
    });
    const server = `https://127.0.0.1:${(stranger.address() as AddressInfo).port}`;
    writeState(folder, { level: 'api' });
    writeFileSync(
      join(folder, 'kubeconfig'),
      JSON.stringify({ clusters: [{ cluster: { server } }], users: [{ user: {} }] }),
    );

    const env = { ARPEGGIO_CLUSTER_DIR: folder, ARPEGGIO_CLUSTER: '' };
    const ended = await tryCommand(process.execPath, [join(REPOSITORY, 'tools/cluster/main.ts'), command], { env });
    expect({ code: ended.code, connections }).toEqual({ code: 1, connections: 0 });
    expect(ended.stdout + ended.stderr).toContain(says);
  },
);
