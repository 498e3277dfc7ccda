import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { canonicalJson } from '#core/base/json-text.ts';
import type { WorkerPool, WorkerPoolSpec } from '#core/resources/worker-pool/worker-pool.ts';
import { buildDeployment, type DeploymentInputs } from '#operator/desired/deployment.ts';
import { withReadinessProbe } from '#operator/desired/readiness-probe.ts';
import type { Deployment } from '#operator/observed/observed-objects.ts';

interface Recorded {
  readonly pool: WorkerPoolSpec;
  readonly inputs: DeploymentInputs;
  readonly template: unknown;
}

const file = join(import.meta.dirname, '..', '..', 'golden', 'typescript-pods.json');
const recorded = JSON.parse(readFileSync(file, 'utf8')) as readonly Recorded[];

test.each(recorded)(
  'an upgrade of the operator replaces no pod of an existing TypeScript pool (%#)',
  ({ pool, inputs, template }) => {
    const metadata = { name: 'train', namespace: 'ml', uid: 'pool-uid', resourceVersion: '1', generation: 1 };
    const object = { apiVersion: 'arpeggio.dev/v1alpha1', kind: 'WorkerPool', metadata, spec: pool } as WorkerPool;
    const running = { metadata, spec: { replicas: 1, template } } as Deployment;
    const desired = withReadinessProbe(buildDeployment(object, inputs), running);
    expect(canonicalJson(desired.spec.template)).toBe(canonicalJson(template));
  },
);
