// Packs a task call into a flat array for `postMessage` to a task thread, and unpacks it there. An array is cloned in
// half the time of an object with named fields.
import type { TaskCall } from '../calls/call.ts';

export type PackedCall = ReturnType<typeof packCall>;

export function packCall({ request, argsText, kwargsText, logging }: TaskCall) {
  const { id, task, retries, rootId, parentId, group, groupIndex, eta, expires } = request;
  const { queue, priority, redelivered, headers, key, hostname } = request;
  // oxfmt-ignore
  return [
    id, task, retries, rootId, parentId, group, groupIndex, eta, expires,
    queue, priority, redelivered, headers, key, hostname,
    argsText, kwargsText, logging,
  ] as const;
}

export function unpackCall(packed: PackedCall): TaskCall {
  return {
    request: {
      id: packed[0],
      task: packed[1],
      retries: packed[2],
      rootId: packed[3],
      parentId: packed[4],
      group: packed[5],
      groupIndex: packed[6],
      eta: packed[7],
      expires: packed[8],
      queue: packed[9],
      priority: packed[10],
      redelivered: packed[11],
      headers: packed[12],
      key: packed[13],
      hostname: packed[14],
    },
    argsText: packed[15],
    kwargsText: packed[16],
    logging: packed[17],
  };
}
