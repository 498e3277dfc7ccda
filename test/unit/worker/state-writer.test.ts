import { expect, test } from 'vitest';
import { StateWriter } from '#worker/runtime/state-writer.ts';
import type { JsonText } from '#core/base/json-text.ts';
import type { CallHost, TaskRequest } from '#worker/tasks/calls/call.ts';
import { current } from '#worker/tasks/context.ts';
import { registryOf } from '#worker/tasks/registry.ts';
import { runCall } from '#worker/tasks/calls/run-call.ts';

/** A store whose writes end when the test says so. */
function heldStore() {
  const begun: string[] = [];
  const ends: (() => void)[] = [];
  const writer = new StateWriter((text) => {
    begun.push(text);
    return new Promise((resolve) => ends.push(resolve));
  });
  return { begun, writer, endOne: () => ends.shift()?.() };
}

test("a task's state updates are stored in order, and a newer state replaces an older one that is still waiting to be written", async () => {
  const { begun, writer, endOne } = heldStore();
  const written = ['a', 'b', 'c'].map((text) => writer.write(text));
  expect(begun).toEqual(['a']);
  await written[1];
  endOne();
  await written[0];
  expect(begun).toEqual(['a', 'c']);
  endOne();
  await written[2];
});

test("closing a worker's writer of task state updates waits for the current write, and stores nothing more", async () => {
  const { begun, writer, endOne } = heldStore();
  void writer.write('a');
  const waiting = writer.write('b');
  let isClosed = false;
  const closed = writer.close()?.then(() => (isClosed = true));
  await waiting;
  await writer.write('c');
  expect(isClosed).toBe(false);
  endOne();
  await closed;
  expect(begun).toEqual(['a']);
});

test('a task state that is not a string is stored as a string, and does not crash the worker', async () => {
  const states: unknown[] = [];
  const host = { updateState: (state: unknown) => Promise.resolve(states.push(state)) } as unknown as CallHost;
  const reports = async (): Promise<void> => {
    for (const state of [5n, { state: 'PROGRESS' }]) await current().updateState(state as unknown as string);
  };
  const call = {
    request: { task: 'reports', headers: {} } as TaskRequest,
    argsText: '[]' as JsonText,
    kwargsText: '{}' as JsonText,
  };
  const outcome = await runCall(registryOf([{ name: 'tasks', exports: { reports } }]), call, host);
  expect([outcome.kind, states]).toEqual(['Succeeded', ['5', '[object Object]']]);
});
