import { mkdtempSync } from 'node:fs';
import { afterAll, afterEach, beforeAll, describe } from 'vitest';
import { CELERY_NAMESPACE } from '../../tools/demo/celery-app.ts';
import { stopFullLevel } from '../../tools/cluster/teardown.ts';
import { startRegistry, type Registry } from '../support/release/image-registry.ts';
import { isFullRun } from '../support/vitest/full-run.ts';
import { testAppliedReleases } from './applied-releases.ts';
import { testAsyncTasks } from './async-tasks.ts';
import { testBrokenReleases } from './broken-releases.ts';
import { testCeleryApp, testCeleryAppAtRest, testCeleryAppWithoutOperator, testCeleryPage } from './celery-app.ts';
import { testCeleryPoolFields } from './celery-pool-fields.ts';
import { testDeduplication } from './deduplication.ts';
import { EffectsLab } from './effects-lab.ts';
import { testExamples } from './examples.ts';
import { testFairness } from './fairness.ts';
import { testDeletedNamespace, testInterruptedWorkers, testKilledOperator, testLostNode } from './faults.ts';
import { fromRelease } from './from-release.ts';
import { testInit } from './init.ts';
import { testFailingPods, testInstalling } from './installing.ts';
import { testLargeValues } from './large-values.ts';
import { testLauncherConfigMap, testLauncherUpgrade } from './launcher-config-map.ts';
import { testModelRelease } from './model-release.ts';
import { testNewPassword } from './new-password.ts';
import { testGpuPools, testPoolFields } from './pool-fields.ts';
import { testKeptDeadLetters, testQueueContents } from './queue-contents.ts';
import { testQueueFields } from './queue-fields.ts';
import { testSameNames } from './same-names.ts';
import { openSite, type Site } from './site.ts';
import { openStage, type Stage } from './stage.ts';
import { testWaits } from './waits.ts';

/** Its own cluster beside any other of this machine: operators and workers are killed here. */
const folder = mkdtempSync('/tmp/arpeggio-pods-');
const namespaces: string[] = [];
let registry: Registry | undefined;
let site: Site;
let stage: Stage;
let opened: Promise<void> | undefined;

beforeAll(async () => {
  registry = await startRegistry();
  site = await openSite(folder, registry);
});

afterAll(async () => {
  // There is none if its start failed.
  (stage as Stage | undefined)?.leave();
  await registry?.stop();
  await stopFullLevel(folder);
});

/** The first of these groups that runs installs Arpeggio for all of them. */
function withArpeggio(name: string, declare: () => void): void {
  describe(name, () => {
    beforeAll(() => (opened ??= openStage(site, namespaces).then((open) => void (stage = open))));
    declare();
  });
}

/** A namespace with a connection to the Redis of the chart. */
function labOf(namespace: string): EffectsLab {
  namespaces.push(namespace);
  return new EffectsLab(() => stage, namespace);
}

/** As `labOf`, and what a test leaves running there is ended after it. */
function tidyLabOf(namespace: string): EffectsLab {
  const lab = labOf(namespace);
  afterEach(() => lab.clear());
  return lab;
}

/**
 * Most of a test's time is waiting for Kubernetes. So lanes run side by side, and the tests of each in their order.
 * Vitest runs at most five at once.
 */
function lane(name: string, declare: () => void): void {
  describe.concurrent(name, () => {
    describe('in sequence', { concurrent: false }, declare);
  });
}

/** It brings its own Redis. */
const celeryApp = new EffectsLab(() => stage, CELERY_NAMESPACE);

if (isFullRun) describe('on a cluster where Arpeggio is not yet installed', () => fromRelease(() => site));

// To notice a lost node takes two minutes. All tests that need only one node run on the other meanwhile.
withArpeggio('on one node, while the other is lost', () => {
  lane('the lost node', () => testLostNode(tidyLabOf('lost-node')));
  lane('an unmodified Celery app', () => testCeleryApp(celeryApp));
  lane('queues', () => {
    const lab = tidyLabOf('queues');
    testQueueFields(lab);
    testFairness(lab);
  });
  lane('pools, and workers that die', () => {
    const lab = tidyLabOf('pools');
    testPoolFields(lab);
    testInterruptedWorkers(lab);
    testQueueContents(lab);
  });
  lane('Celery pools, and a deleted namespace', () => {
    const lab = labOf('default');
    testCeleryPoolFields(lab);
    testLauncherConfigMap(lab);
    testDeletedNamespace(labOf('doomed'));
  });
  lane('installing', () => testInstalling(new EffectsLab(() => stage, 'demo')));
  lane('installing, with pods that fail', () => testFailingPods(labOf('failing')));
});

withArpeggio('on both nodes', () => {
  beforeAll(() => stage.kubectl.run(['uncordon', 'cpu']));

  if (isFullRun) lane('why tasks wait', () => testWaits(labOf('waits')));
  lane('the examples', () => testExamples(labOf('examples')));
  lane('pools with GPUs', () => testGpuPools(tidyLabOf('gpus')));
  lane('namespaces with the same names', () => testSameNames(['twin-a', 'twin-b'].map(labOf)));
  lane('the manual', () => testCeleryPage(celeryApp));
  if (!isFullRun) return;
  lane('large values', () => testLargeValues(labOf('on-volume'), labOf('in-bucket')));
  lane('dead letters, and a new password', () => {
    testKeptDeadLetters(tidyLabOf('letters'));
    testNewPassword(tidyLabOf('passwords'));
  });
  lane('releases that cannot start', () => testBrokenReleases(labOf('releases')));
  lane('runs that come with a release', () => testAppliedReleases(labOf('applied')));
  lane('from an image to pools', () => testInit(new EffectsLab(() => stage, 'django')));
  lane('deduplication', () => testDeduplication(tidyLabOf('unique')));
  lane('async def tasks on Redis', () => testAsyncTasks(labOf('async-redis'), 'Redis'));
  lane('async def tasks on RabbitMQ', () => testAsyncTasks(labOf('async-rabbitmq'), 'RabbitMQ'));
});

// Every namespace notices these, so nothing runs beside them.
withArpeggio('while the operator is scaled to zero', () => {
  testCeleryAppWithoutOperator(celeryApp);
  testLauncherUpgrade(labOf('upgraded'));
});
withArpeggio('when the operator is killed', () => testKilledOperator(tidyLabOf('new-leader')));
if (isFullRun) withArpeggio('when the operator is killed twice', () => testModelRelease(tidyLabOf('model-release')));

withArpeggio('after all other tests', () => testCeleryAppAtRest(celeryApp));
