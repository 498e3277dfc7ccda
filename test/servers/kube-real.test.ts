import { afterAll, beforeAll } from 'vitest';
import { borrowCluster, type BorrowedCluster } from '../support/shared-clusters/borrow-cluster.ts';
import { kubeApplySuite } from '../conformance/kube-apply-suite.ts';
import { kubeObjectsSuite } from '../conformance/kube-objects-suite.ts';
import { kubeRecordsSuite } from '../conformance/kube-records-suite.ts';
import type { KubeWorld } from '../conformance/kube-world.ts';
import { kubeWatchSuite } from '../conformance/kube-watch-suite.ts';
import { openRealKube } from './real-kube-world.ts';
import { reflectorSuite } from '../conformance/reflector-suite.ts';

let cluster: BorrowedCluster;
beforeAll(async () => {
  cluster = await borrowCluster();
});
afterAll(() => cluster.stop());

const open = (): Promise<KubeWorld> => openRealKube(cluster);

kubeObjectsSuite('objects of a real API server', open);
kubeApplySuite('server-side apply on a real API server', open);
kubeWatchSuite('watches of a real API server', open);
kubeRecordsSuite('Leases and events of a real API server', open);
reflectorSuite('a reflector on a real API server', open);
