// Packs a batch of task calls into one flat array for `postMessage` to a task thread, and unpacks it there. Cloning costs
// time for each value, and calls in a row differ in few fields, so the array has only what changes from call to call.
import type { TaskCall } from '../calls/call.ts';

/** For each call: the position and value of every field that differs from the call before, and then `END_OF_CALL`. */
export type PackedCalls = readonly unknown[];

const END_OF_CALL = -1;

export function packCalls(calls: readonly TaskCall[]): PackedCalls {
  const packed: unknown[] = [];
  let previous: readonly unknown[] = [];
  for (const call of calls) {
    const fields = fieldsOf(call);
    for (let at = 0; at < fields.length; at += 1) if (fields[at] !== previous[at]) packed.push(at, fields[at]);
    packed.push(END_OF_CALL);
    previous = fields;
  }
  return packed;
}

export function unpackCalls(packed: PackedCalls): readonly TaskCall[] {
  const calls: TaskCall[] = [];
  const fields: unknown[] = [];
  for (let at = 0; at < packed.length; at += packed[at] === END_OF_CALL ? 1 : 2) {
    if (packed[at] === END_OF_CALL) calls.push(callOf(fields as unknown as CallFields));
    else fields[packed[at] as number] = packed[at + 1];
  }
  return calls;
}

type CallFields = ReturnType<typeof fieldsOf>;

/** The usual `rootId` and `headers` become null, which is the same for every call. */
function fieldsOf({ request, argsText, kwargsText, logging, members }: TaskCall) {
  const { id, task, retries, parentId, group, groupIndex, eta, expires } = request;
  const { queue, priority, redelivered, key, hostname } = request;
  const rootId = request.rootId === id ? null : request.rootId;
  const headers = Object.keys(request.headers).length === 0 ? null : request.headers;
  const packedMembers: PackedCalls | undefined = members && packCalls(members);
  // oxfmt-ignore
  return [
    id, task, retries, rootId, parentId, group, groupIndex, eta, expires,
    queue, priority, redelivered, headers, key, hostname,
    argsText, kwargsText, logging, packedMembers,
  ] as const;
}

function callOf(fields: CallFields): TaskCall {
  return {
    request: {
      id: fields[0],
      task: fields[1],
      retries: fields[2],
      rootId: fields[3] ?? fields[0],
      parentId: fields[4],
      group: fields[5],
      groupIndex: fields[6],
      eta: fields[7],
      expires: fields[8],
      queue: fields[9],
      priority: fields[10],
      redelivered: fields[11],
      headers: fields[12] ?? {},
      key: fields[13],
      hostname: fields[14],
    },
    argsText: fields[15],
    kwargsText: fields[16],
    logging: fields[17],
    members: fields[18] && unpackCalls(fields[18]),
  };
}
