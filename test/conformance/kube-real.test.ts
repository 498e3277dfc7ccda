import { afterAll, beforeAll } from 'vitest';
import { borrowCluster, type BorrowedCluster } from '../support/shared-clusters/borrow-cluster.ts';
import { kubeApplySuite } from './kube-apply-suite.ts';
import { kubeObjectsSuite } from './kube-objects-suite.ts';
import { kubeRecordsSuite } from './kube-records-suite.ts';
import type { KubeWorld } from './kube-world.ts';
import { kubeWatchSuite } from './kube-watch-suite.ts';
import { openRealKube } from './real-kube-world.ts';
import { reflectorSuite } from './reflector-suite.ts';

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
