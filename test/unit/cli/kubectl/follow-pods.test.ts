import { expect, test } from 'vitest';
import type { Cluster } from '#cli/kubectl/cluster.ts';
import { PodFollower } from '#cli/kubectl/logs/logs.ts';
import { encodeTaskId } from '#core/base/task-id.ts';

const run = '0123456789ab';
const taskId = encodeTaskId({ run48: run, round: 0, step: 1, member: 0, attempt: 0, kind: 'Message' });
const at = (second: number): string => `2026-12-24T08:00:0${second}.000000000Z`;
const log = [
  `${at(1)} ${JSON.stringify({ level: 'info', msg: 'reads it', taskId })}`,
  ...[2, 3, 4].map((second) => `${at(second)} ${JSON.stringify({ level: 'info', msg: 'of another run' })}`),
];

test("following a pod's log does not read the whole log again after its stream has ended", async () => {
  const asked: unknown[] = [];
  const client = {
    call: async () => Promise.resolve(JSON.stringify({ metadata: {}, items: [{ metadata: { name: 'cpu-1' } }] })),
    // oxlint-disable-next-line typescript/require-await -- as the client does
    async *watch({ query }: { readonly query: { readonly sinceTime: string } }) {
      asked.push(query.sinceTime);
      yield* log.filter((line) => line >= query.sinceTime);
    },
  };
  const heard: string[] = [];
  const scope = {
    namespace: 'ml',
    since: at(0),
    wanted: { run },
    isFollowing: true,
    signal: new AbortController().signal,
  };
  const follower = new PodFollower({ client } as unknown as Cluster, scope, ({ entry }) => heard.push(entry.message));
  for (let look = 0; look < 3; look += 1) {
    await follower.poll();
    await follower.closed();
  }
  expect(asked).toEqual([at(0), at(4), at(4)]);
  expect(heard).toEqual(['reads it']);
});
