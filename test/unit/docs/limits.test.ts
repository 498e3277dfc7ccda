import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { limits } from '#core/base/limits.ts';
import { memoryLimitsFor } from '#operator/engine/memory/memory-limits.ts';
import { versionRanges } from '../../support/version-ranges.ts';

const read = (path: string): string => readFileSync(new URL(`../../../${path}`, import.meta.url), 'utf8');
const page = read('docs/look-up/limits.md') + read('docs/contribute/internal-limits.md');

/** The limit in the row of that subject, as written. */
function limitOf(subject: string): string | undefined {
  return page
    .split('\n')
    .map((line) => line.split('|').map((cell) => cell.trim()))
    .find(([, first]) => first === subject)?.[2];
}

const mib = (bytes: number): string => `${bytes / 1024 / 1024} MiB`;
const unlessSet = (bytes: number): string => `${mib(bytes)}, or what the administrator set`;
const kib = (bytes: number): string => `${bytes / 1024} KiB`;

describe('the limits in the docs match the code', () => {
  test.each([
    ['nesting of a canvas', `${limits.canvasDepth} elements deep`],
    ['members of all elements of one workflow', limits.canvasMembers.toLocaleString('en')],
    ['items of a map', limits.mapItems.toLocaleString('en')],
    [
      'a condition in `when`',
      `${limits.conditionCharacters.toLocaleString('en')} characters, ${limits.conditionParts} parts, ${limits.conditionDepth} levels`,
    ],
    ['a value that a condition reads', kib(limits.conditionValueBytes)],
    [
      'the cost of a condition: parts evaluated, plus values and characters read',
      limits.conditionWork.toLocaleString('en'),
    ],
    ["one task's result", unlessSet(limits.resultBytes)],
    [
      'a list of results that a task gets, without a [value store](../write/large-values.md#long-lists)',
      unlessSet(limits.listBytes),
    ],
    ['any other argument with `$result` references', unlessSet(limits.listBytes)],
    ['all arguments of one message', `${mib(limits.argumentBytes)}, and a sixteenth of the operator's memory`],
    ['a list of results that a map iterates over, without a value store', mib(limits.itemsBytes)],
    ['the final result under `status.resultTaskId`', unlessSet(limits.listBytes)],
    ['results from one Redis that the operator has received but not processed yet', mib(limits.unprocessedResultBytes)],
    [
      'messages published in one call to Redis',
      `${limits.publishesPerCall}, and ${mib(limits.publishedBytesPerCall)} together`,
    ],
    ['a message from a Celery client, after decompression', mib(limits.messageBytes)],
    ["a result's metadata, such as its children", mib(limits.resultMetadataBytes)],
    ['one Redis reply or Pub/Sub message that the operator receives', mib(limits.replyBytes)],
    ['failures that a run retains in full', mib(limits.fullFailuresBytes)],
    ['a final result shown in `status.result`', kib(limits.shownResultBytes)],
    ['an error message shown in status', `${limits.shownErrorCharacters} characters`],
    ["the age of a running task's progress in `kubectl get workflows`", `${limits.reportSeconds} s`],
    ['steps listed in status', String(limits.statusSteps)],
    ['failures listed in status', String(limits.statusFailures)],
    ["a workflow's status", kib(limits.statusBytes)],
    ["the checkpoint in a workflow's status", kib(limits.checkpointBytes)],
    ['times a task runs again after its worker was lost', String(limits.lostAttempts)],
  ])('the documented limit on %s is %s', (subject, limit) => {
    expect(limitOf(subject)).toBe(limit);
  });

  test("the operator's memory limits are documented correctly, both as fractions and as sizes for 1 GiB of memory", () => {
    const { held, seen, work } = memoryLimitsFor(1024 ** 3);
    const section = page.slice(page.indexOf('## The operator'));
    for (const [fraction, size] of [
      ['1/32', mib(held.run)],
      ['1/16, 3/32', `${mib(held.namespace)}, ${mib(held.all)}`],
      ['1/16', mib(seen)],
      ['1/32', mib(work.namespace)],
      ['1/16', mib(work.all)],
    ] as const)
      expect(section).toContain(`| ${fraction} | ${size} |`);
  });
});

test("the docs' table of tested versions has the oldest and newest versions that the full test suite runs against", () => {
  const rows = Object.entries(versionRanges).map(([name, { oldest, newest }]) => `| ${name} | ${oldest} | ${newest} |`);
  expect(page).toContain(`| --- |\n${rows.join('\n')}\n\n`);
});
