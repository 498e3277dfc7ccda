import { expect, test } from 'vitest';
import type { KubeClient, KubeRequest } from '#io/kube/client.ts';
import { WorkflowClient } from '../../../tools/bench/workflow-client.ts';

const ended = (name: string, resourceVersion: string) => ({
  metadata: { name, resourceVersion },
  status: { state: 'Succeeded', finishedAt: '2026-01-01T00:00:00Z' },
});

test("the benchmark's watch of Workflows resumes where the API server ended it, and relists if that resourceVersion has expired", async () => {
  const lists = [
    { metadata: { resourceVersion: '1' }, items: [] },
    { metadata: { resourceVersion: '8' }, items: [ended('missed', '7')] },
  ];
  const events = [
    { type: 'MODIFIED', object: ended('first', '5') },
    { type: 'ERROR', object: { metadata: {}, code: 410 } },
    { type: 'MODIFIED', object: ended('last', '9') },
  ];
  const from: unknown[] = [];
  const client = {
    call: () => Promise.resolve(JSON.stringify(lists.shift())),
    async *watch({ query }: KubeRequest) {
      const event = events.shift() ?? (await new Promise(() => undefined));
      from.push(query?.['resourceVersion']);
      yield JSON.stringify(event);
    },
  };
  const feed = new WorkflowClient(client as unknown as KubeClient, 'bench');
  await Promise.all(['first', 'missed', 'last'].map((name) => feed.ended(name, 30_000)));
  feed.close();
  expect(from).toEqual(['1', '5', '8']);
});
