// A helper process of `npm test`: builds or downloads one slow test dependency, such as the Kubernetes binary or
// RabbitMQ, unless it is cached. Its argument is a name from `provisions.ts`.
import { setPriority } from 'node:os';
import { errorText } from '#core/base/error-text.ts';
import { durationText, exitOnSignals } from '../../scripts/command.ts';
import type { ProvisionName } from './provisions.ts';

const celery = () => import('../../test/support/celery/celery.ts');
const gpus = () => import('../../test/support/gpus/stand-in-driver.ts');
const pythonWith = async (requirements: readonly string[]): Promise<string> =>
  (await import('../../test/support/python/venv.ts')).pythonWith(requirements);

/** Each imports only its own modules, because loading all of them takes seconds. */
const providers: Readonly<Record<ProvisionName, () => Promise<unknown>>> = {
  Kubernetes: async () => (await import('../cluster/prebuilt.ts')).testedBinary('api'),
  'the stand-in for the GPU driver': async () => (await gpus()).standInDriver(),
  "NVIDIA's device plugin": async () => (await gpus()).nvidiaDevicePlugin(),
  asynq: async () => (await import('../bench/asynq-peer.ts')).installAsynq(),
  taskiq: async () => (await import('../bench/taskiq-peer.ts')).installTaskiq(),
  Ray: async () => (await import('../bench/ray-peer.ts')).installRay(),
  'the newest Celery': async () => (await celery()).celeryPython({}),
  'the peers of our cron': async () => {
    await pythonWith((await celery()).cronLibraries);
    const { BASELINE_PYTHON, canProvidePython } = await import('../../test/support/python/interpreters.ts');
    if (canProvidePython(BASELINE_PYTHON)) await (await celery()).celeryPython({ release: '5.2.7' });
  },
  "Redis's image": async () =>
    (await (await import('../../test/support/servers/docker-engine.ts')).isDockerAvailable()) &&
    (await import('../../test/support/redis/container.ts')).provideRedisImage(),
  "a server of S3's protocol": async () =>
    (await import('../../test/support/servers/object-store.ts')).provideObjectStore(),
  'the image of the Celery app': async () => (await import('../demo/celery-app.ts')).buildCeleryImage(),
  'the programs of a release': async () => {
    await (await import('../../test/support/release/release-programs.ts')).releasePrograms();
    const { nodeFor } = await import('../../scripts/release/node-binary.ts');
    await Promise.all([nodeFor('linux-x64'), nodeFor('linux-arm64'), nodeFor('darwin-arm64')]);
  },
  'other releases of Redis, and Valkey': async () =>
    (await import('../../test/support/redis/other-servers.ts')).provideRedisServers(),
  RabbitMQ: async () => (await import('../../test/support/rabbitmq/install.ts')).provideRabbitServers(),
  PostgreSQL: async () => (await import('../../test/support/servers/postgres.ts')).providePostgres(),
  'all releases of Celery': async () => (await celery()).provideCelery(),
  BullMQ: async () => (await import('../bench/bullmq-peer.ts')).installBullMq(),
  VitePress: async () => (await import('../site/build-site.ts')).installSiteGenerator(),
  Flower: async () => (await import('../../test/support/celery/flower.ts')).provideFlower(),
  'Helm 3': async () => (await import('../../test/support/kubernetes/helm-3.ts')).helm3Folder(),
  PyTorch: async () => (await import('../../test/support/python/pytorch.ts')).pythonWithPyTorch(),
};

const REPORT_AFTER_MS = 5_000;

exitOnSignals();
// Run at a low priority, so that tests that are already running come first.
setPriority(10);
const name = process.argv[2] as ProvisionName;
try {
  await providers[name]();
  if (performance.now() > REPORT_AFTER_MS) console.log(`ready after ${durationText(performance.now())}: ${name}`);
} catch (error) {
  console.error(`cannot make ${name}: ${errorText(error)}`);
}
