import { expect, test } from 'vitest';
import { evictingMillicores, fullestNode } from '../../../tools/endurance/preemption.ts';

const pod = (namespace: string, ...cpus: (string | undefined)[]) => ({
  metadata: { namespace },
  spec: { containers: cpus.map((cpu) => ({ resources: { requests: cpu === undefined ? {} : { cpu } } })) },
});

test('to evict every worker from a node, the endurance test creates a pod that requests all CPU that non-worker pods leave free', () => {
  const pods = [
    pod('endurance', '10m'),
    pod('endurance', '10m'),
    pod('system', '100m', undefined),
    pod('system', '0.5'),
  ];
  expect(evictingMillicores('2', pods, 'endurance')).toBe(1_400);
});

test("the endurance test's preempting pod goes to the node with the most workers", () => {
  const on = (nodeName?: string) => ({ spec: nodeName === undefined ? {} : { nodeName } });
  expect(fullestNode([on('a'), on('b'), on(), on(), on(), on('b')])).toBe('b');
  expect(fullestNode([on()])).toBeUndefined();
});
