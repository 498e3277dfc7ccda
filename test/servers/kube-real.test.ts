import { afterAll, beforeAll } from 'vitest';
import { borrowCluster, type BorrowedCluster } from '../support/shared-clusters/borrow-cluster.ts';
import { kubeApplySuite } from '../conformance/kube/kube-apply-suite.ts';
import { kubeObjectsSuite } from '../conformance/kube/kube-objects-suite.ts';
import { kubeRecordsSuite } from '../conformance/kube/kube-records-suite.ts';
import type { KubeWorld } from '../conformance/kube/kube-world.ts';
import { kubeWatchSuite } from '../conformance/kube/kube-watch-suite.ts';
import { openRealKube } from './real-kube-world.ts';
import { reflectorSuite } from '../conformance/kube/reflector-suite.ts';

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
