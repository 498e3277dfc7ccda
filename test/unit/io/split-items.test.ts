import { Readable } from 'node:stream';
import { expect, test } from 'vitest';
import { splitItems } from '#io/kube/split-items.ts';

const awkward = [{ text: '€ "}], \\', list: [[{}], []] }, {}, { items: [{ '\\"': '😀{' }] }];

test.for([awkward, [], null].map((items) => ({ items })))(
  'a streamed Kubernetes list response is split into its items wherever the chunk boundaries fall: $items',
  async ({ items }) => {
    const list = { kind: '[{', items, metadata: { continue: ']', other: [{}] } };
    const bytes = Buffer.from(JSON.stringify(list, undefined, 1));
    for (const size of [1, 2, 3, 7, bytes.length]) {
      const chunks = Array.from({ length: bytes.length / size + 1 }, (_, at) =>
        bytes.subarray(at * size, (at + 1) * size),
      );
      const found: unknown[] = [];
      const rest = await splitItems(Readable.from(chunks), (text) => found.push(JSON.parse(text)));
      expect([found, JSON.parse(rest)]).toEqual([items ?? [], { ...list, items: items && [] }]);
    }
  },
);
