import { expect, test } from 'vitest';
import { EventStreamReader } from '../../../dashboard/page/connection/event-stream.ts';

const text = ': hello\n\ndata: {"a":1}\n\nevent: x\ndata: one\ndata: two\n\n: beat\n\ndata:last\r\n\r\n';

test("the dashboard's parser for server-sent events returns whole events, wherever the network splits the text", () => {
  for (let size = 1; size <= text.length; size += 1) {
    const reader = new EventStreamReader();
    const events: string[] = [];
    for (let at = 0; at < text.length; at += size) events.push(...reader.push(text.slice(at, at + size)));
    expect(events).toEqual(['{"a":1}', 'one\ntwo', 'last']);
  }
});
