import { createHash } from 'node:crypto';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { parseConnection } from '#core/connection/connection.ts';
import type { S3ValueStore } from '#io/values/s3/s3-value-store.ts';
import { parseConfig } from '#operator/config.ts';
import { objectStoreOf } from '#operator/connections/object-store-of.ts';
import { CeleryWorkflows } from '../support/celery/celery-workflows.ts';
import { startAwsCredentialsServer, type AwsCredentialsServer } from '../support/servers/aws-credentials-server.ts';
import { startLaunched } from '../support/launched-celery.ts';
import { startObjectStore, type ObjectStore } from '../support/servers/object-store.ts';
import { redisFixture } from '../support/redis/fixture.ts';
import { startWorker } from '../support/worker-process.ts';

const redis = redisFixture();
const content = Buffer.from('1');
const place = { run: 'run', digest: createHash('sha256').update(content).digest('hex') };
let objects: ObjectStore;

beforeAll(async () => {
  objects = await startObjectStore();
}, 600_000);
afterAll(() => objects.stop());

async function anIssuer(): Promise<AwsCredentialsServer> {
  const issuer = await startAwsCredentialsServer(objects);
  onTestFinished(issuer.stop);
  return issuer;
}

/** The store as an operator with these variables opens it for a Secret of the namespace `team`. */
function storeOfOperator(env: Readonly<Record<string, string>>, values = objects.keys.values): S3ValueStore {
  const config = parseConfig({
    ARPEGGIO_NAMESPACE: 'system',
    ARPEGGIO_POD_NAME: 'pod',
    ARPEGGIO_WORKER_IMAGE: 'image',
    ...env,
    ARPEGGIO_IDENTITY_PLACES: `s3://other,s3://${objects.bucket}/{namespace}?endpoint=${objects.endpoint}`,
  });
  const settings = parseConnection({ ...redis.connection(), values: `${values}&identity=pod` });
  if (!settings.ok) throw new Error(settings.error.message);
  return objectStoreOf({ ref: { namespace: 'team', name: 'arpeggio' }, settings: settings.value }, config)!;
}

describe.each(['WebIdentity', 'Container'] as const)('with object store credentials from %s', (kind) => {
  test('the operator keeps its credentials until they are about to expire, and renews them with the newest token', async () => {
    const issuer = await anIssuer();
    issuer.lifeMs = 240_000;
    const store = storeOfOperator(issuer.env[kind]);
    await Promise.all([store.put(place, content), store.put(place, content)]);
    expect(issuer.issued()).toBe(1);
    issuer.isAway = true;
    expect(await store.get(place)).toEqual(content);
    Object.assign(issuer, { isAway: false, lifeMs: 3_600_000 }).rotateToken();
    await store.removeRun(place.run);
    expect([await store.get(place), issuer.issued()]).toEqual([undefined, 2]);
  });

  test('a large result goes through the object store from a Celery pod to a TypeScript worker and back', async () => {
    const issuer = await anIssuer();
    const connection = { ...redis.connection(kind.length), values: `${objects.keys.values}&identity=pod` };
    const [app = '', tasks = ''] = ['celery/large.py', 'tasks'].map((path) => new URL(path, import.meta.url).pathname);
    const env = issuer.env[kind];
    const [pod, worker] = await Promise.all([
      startLaunched({
        app,
        pool: 'threads',
        connection,
        podUid: 'pod-a',
        env: issuer.env[kind],
      }),
      startWorker({ connection, tasks, queues: 'typescript', podUid: 'pod-b', env }),
    ]);
    const workflows = await CeleryWorkflows.open(connection, 'celery', { valuesAbove: 64 * 1024 });
    onTestFinished(async () => {
      workflows.close();
      await Promise.all([pod.stop(0), worker.stop('SIGTERM')]);
    });
    const way = (from: string, to: string) => ({
      chain: [
        { task: 'make_text', args: [2], queue: from },
        { task: 'measure', queue: to },
      ],
    });
    const { state, result } = await workflows.run({
      group: [way('celery', 'typescript'), way('typescript', 'celery')],
    });
    expect([state, issuer.issued()], result).toEqual(['Succeeded', 2]);
  });
});

test('access to the object store fails with advice if the AWS role does not trust the pod, or if the pod has no role', async () => {
  const { env } = await anIssuer();
  const stranger = storeOfOperator({ ...env.WebIdentity, AWS_ROLE_ARN: 'another' });
  await expect(stranger.removeRun('run')).rejects.toThrow(
    /127\.0\.0\.1:\d+ returned no AWS credentials.*AccessDenied; allow the pod's service account in the trust policy/,
  );
  await expect(storeOfOperator({}).removeRun('run')).rejects.toThrow(
    /this pod has no AWS identity: give its service account/,
  );
});

test.each(['results/other-team', 'results/teams', 'results', 'other/team'])(
  'the operator refuses to use its own cloud identity for an object store path that the administrator has not allowed: %s',
  async (where) => {
    const issuer = await anIssuer();
    const store = storeOfOperator(issuer.env.Container, `s3://${where}?endpoint=${objects.endpoint}`);
    await expect(store.removeRun('run')).rejects.toThrow(
      /is not allowed to use its own cloud identity.*connections\.identityPlaces/,
    );
    expect(issuer.issued()).toBe(0);
  },
);
