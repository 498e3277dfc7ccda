// Vitest's global setup for shared Kubernetes test clusters. A test file borrows a cluster by connecting to a Unix
// socket, and returns it by closing the connection, which also happens if its process dies.
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { createServer, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { errorText } from '#core/base/error-text.ts';
import { LENDER_SOCKET_VARIABLE, type LenderReply } from './borrow-cluster.ts';
import { ReusableClusters } from './reusable-clusters.ts';

/** Starts to listen, and returns the teardown that stops all clusters. */
export async function setup(): Promise<() => Promise<void>> {
  const folder = mkdtempSync(join(tmpdir(), 'arpeggio-lender-'));
  const path = join(folder, 'socket');
  const clusters = new ReusableClusters();
  const server = createServer((socket) => void lend(clusters, socket)).listen(path);
  await once(server, 'listening');
  process.env[LENDER_SOCKET_VARIABLE] = path;
  return async () => {
    server.close();
    await clusters.close();
    rmSync(folder, { recursive: true, force: true });
  };
}

async function lend(clusters: ReusableClusters, socket: Socket): Promise<void> {
  const closed = new Promise((resolve) => socket.once('close', resolve));
  const reply = (loan: LenderReply): boolean => socket.write(`${JSON.stringify(loan)}\n`);
  socket.on('error', () => undefined).resume();
  try {
    const reusable = await clusters.take();
    const { folder, kubeconfigPath, kubectl, helm, storeUrl, chart } = reusable.cluster;
    reply({ folder, kubeconfigPath, kubectl, helm, storeUrl, chart });
    await closed;
    clusters.release(reusable);
  } catch (error) {
    reply({ error: errorText(error) });
  }
}
