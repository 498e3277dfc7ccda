import { request } from 'node:https';
import { connect } from 'node:tls';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { RunningDataApi } from '#data-api/data-api.ts';
import { until } from '../../../tools/cluster/kube-api.ts';
import { startTestDataApi } from '../../support/data-api.ts';
import { borrowCluster, type BorrowedCluster } from '../../support/shared-clusters/borrow-cluster.ts';

/** Two pods of the data API. The API server calls the second. */
const addresses = ['127.7.1.3', '127.7.1.4'] as const;
const group = '/apis/data.arpeggio.dev/v1alpha1';
const registration = '/apis/apiregistration.k8s.io/v1/apiservices/v1alpha1.data.arpeggio.dev';
let cluster: BorrowedCluster;
const pods: RunningDataApi[] = [];

beforeAll(async () => {
  cluster = await borrowCluster();
  // Certificates are renewed after two thirds of their life.
  const settings = { certificateLifeMs: 45_000, checkIntervalMs: 500 };
  for (const address of addresses) pods.push(await startTestDataApi(cluster, address, settings));
});
afterAll(async () => {
  await Promise.all(pods.map((pod) => pod.stop()));
  await cluster.stop();
});

/** The certificate that a pod shows to a new connection. */
function shownBy(host: string): Promise<string> {
  return new Promise((resolve, reject) => {
    const socket = connect({ host, port: 443, rejectUnauthorized: false }, () => {
      resolve(socket.getPeerCertificate().fingerprint256);
      socket.destroy();
    });
    socket.once('error', reject);
  });
}

test("Arpeggio's aggregated API server renews its certificates without a restart or a refused request, and both pods present the same one", async () => {
  const first = await shownBy(addresses[0]);
  expect(await shownBy(addresses[1])).toBe(first);
  const codes = new Set<number>();
  await until('both pods show a new certificate', 120_000, async () => {
    codes.add((await cluster.api.call('GET', `${group}/backlogs`)).status);
    const [one, other] = await Promise.all(addresses.map(shownBy));
    return one !== first && one === other;
  });
  codes.add((await cluster.api.call('GET', `${group}/backlogs`)).status);
  expect([...codes]).toEqual([200]);
  const { spec } = (await cluster.api.expect('GET', registration)) as { spec: { caBundle: string } };
  const authorities = Buffer.from(spec.caBundle, 'base64')
    .toString()
    .match(/BEGIN CERTIFICATE/g);
  expect(authorities).toHaveLength(2);
});

test("Arpeggio's aggregated API server accepts requests only from the Kubernetes API server, whatever their headers claim", async () => {
  const answer = await new Promise<number | undefined>((resolve, reject) => {
    const headers = { 'x-remote-user': 'admin', 'x-remote-group': 'system:masters' };
    const options = { host: addresses[0], path: `${group}/backlogs`, headers, rejectUnauthorized: false };
    request(options, (response) => {
      response.resume();
      resolve(response.statusCode);
    })
      .once('error', reject)
      .end();
  });
  expect(answer).toBe(401);
});
