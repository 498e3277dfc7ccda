// Vitest's global setup for shared Kubernetes test clusters. A test file borrows a cluster by connecting to a Unix
// socket, and returns it by closing the connection, which also happens if its process dies.
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { createServer, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { errorText } from '#core/base/error-text.ts';
import { LENDER, type Loan } from './borrow-cluster.ts';
import { ClusterStock } from './cluster-stock.ts';

/** Starts to listen, and returns the teardown that stops all clusters. */
export async function setup(): Promise<() => Promise<void>> {
  const folder = mkdtempSync(join(tmpdir(), 'arpeggio-lender-'));
  const path = join(folder, 'socket');
  const stock = new ClusterStock();
  const server = createServer((socket) => void lend(stock, socket)).listen(path);
  await once(server, 'listening');
  process.env[LENDER] = path;
  return async () => {
    server.close();
    await stock.close();
    rmSync(folder, { recursive: true, force: true });
  };
}

async function lend(stock: ClusterStock, socket: Socket): Promise<void> {
  const closed = new Promise((resolve) => socket.once('close', resolve));
  const answer = (loan: Loan): boolean => socket.write(`${JSON.stringify(loan)}\n`);
  socket.on('error', () => undefined).resume();
  try {
    const stocked = await stock.take();
    const { folder, kubeconfigPath, kubectl, helm, storeUrl, chart } = stocked.cluster;
    answer({ folder, kubeconfigPath, kubectl, helm, storeUrl, chart });
    await closed;
    stock.giveBack(stocked);
  } catch (error) {
    answer({ error: errorText(error) });
  }
}
