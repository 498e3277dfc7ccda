// The client side of cluster sharing. Starting an API server and installing the chart takes ten seconds of CPU time, so
// test files borrow a few clusters from `lender.ts`, one file at a time.
import { once } from 'node:events';
import { cpSync, mkdtempSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { connect } from 'node:net';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { openKubeApi } from '../../../tools/cluster/kube-api.ts';
import { serviceAccountKubeconfig } from '../../../tools/cluster/service-account.ts';
import { startClusterWithChart, type ClusterWithChart } from '../kubernetes/chart.ts';
import { endWithFile } from '../vitest/leftovers.ts';

/** The environment variable with the path of the lender's socket. */
export const LENDER_SOCKET_VARIABLE = 'ARPEGGIO_TEST_CLUSTER_LENDER';

/** `stop` returns it to the lender. */
export type BorrowedCluster = ClusterWithChart;

/** The lender's reply, sent as one line of JSON. */
export type LenderReply = Omit<BorrowedCluster, 'api' | 'asServiceAccount' | 'stop'> | { readonly error: string };

/**
 * Returns a cluster that has only its nodes and the chart, for the caller's exclusive use until `stop`. A test that
 * needs a cluster without the chart calls `startApiCluster` instead.
 */
export async function borrowCluster(): Promise<BorrowedCluster> {
  const path = process.env[LENDER_SOCKET_VARIABLE];
  // Scripts that use the test fixtures without Vitest, such as test/released/record.ts, have no lender.
  if (path === undefined) return startClusterWithChart();
  const socket = connect(path);
  const [line] = (await once(createInterface(socket), 'line')) as [string];
  socket.unref();
  const loan = JSON.parse(line) as LenderReply;
  if ('error' in loan) throw new Error(`no cluster could be started: ${loan.error}`);
  // Each borrower gets its own folder, so that the next one does not see its files.
  const folder = mkdtempSync(join(loan.folder, 'borrower-'));
  const pki = join(folder, 'pki');
  cpSync(join(loan.folder, 'pki'), pki, { recursive: true });
  const api = openKubeApi(loan.kubeconfigPath);
  const controlPlane = { ...loan, folder, pki, api, server: api.server, adminKubeconfig: loan.kubeconfigPath };
  const stop = async (): Promise<void> => {
    unregister();
    api.close();
    await rm(folder, { recursive: true, force: true });
    socket.destroy();
  };
  const unregister = endWithFile({ end: stop, fault: 'a cluster' });
  return {
    ...loan,
    folder,
    api,
    stop,
    asServiceAccount: (namespace, name) => serviceAccountKubeconfig(controlPlane, namespace, name),
  };
}
