import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { limits } from '#core/base/limits.ts';
import { memoryLimitsFor } from '#operator/engine/memory/memory-limits.ts';

const page = readFileSync(new URL('../../../docs/look-up/limits.md', import.meta.url), 'utf8');

/** The bound in the row of that subject, as written. */
function boundOf(subject: string): string | undefined {
  return page
    .split('\n')
    .map((line) => line.split('|').map((cell) => cell.trim()))
    .find(([, first]) => first === subject)?.[2];
}

const mib = (bytes: number): string => `${bytes / 1024 / 1024} MiB`;
const unlessSet = (bytes: number): string => `${mib(bytes)}, or what the administrator set`;
const kib = (bytes: number): string => `${bytes / 1024} KiB`;

describe('the page of limits says what the code holds', () => {
  test.each([
    ['nesting of a canvas', `${limits.canvasDepth} elements deep`],
    ['members of all elements of one workflow', limits.canvasMembers.toLocaleString('en')],
    ['items of a map', limits.mapItems.toLocaleString('en')],
    [
      'a condition in `when`',
      `${limits.conditionCharacters.toLocaleString('en')} characters, ${limits.conditionParts} parts, ${limits.conditionDepth} levels`,
    ],
    ['a value that a condition looks at', kib(limits.conditionValueBytes)],
    [
      'the work of a condition, counted in parts evaluated, values and characters looked at',
      limits.conditionWork.toLocaleString('en'),
    ],
    ["one task's result", unlessSet(limits.resultBytes)],
    [
      'a list of results that a task gets, without a [value store](../write/large-values.md#long-lists)',
      unlessSet(limits.listBytes),
    ],
    ['an argument that names results, apart from such lists', unlessSet(limits.listBytes)],
    ['all arguments of one message', `${mib(limits.argumentBytes)}, and a sixteenth of the operator's memory`],
    ['a list of results that a map goes over, without a value store', mib(limits.itemsBytes)],
    ['the final result under `status.resultTaskId`', unlessSet(limits.listBytes)],
    ['results of one Redis that the operator has heard and not decided on yet', mib(limits.unprocessedResultBytes)],
    ['messages of one call to Redis', `${limits.publishesPerCall}, and ${mib(limits.publishedBytesPerCall)} together`],
    ['a message that a Celery client sends, decompressed where it is compressed', mib(limits.messageBytes)],
    ['what is stored beside a result, such as its children', mib(limits.resultMetadataBytes)],
    ['one answer of a Redis to the operator, and one message that it hears there', mib(limits.replyBytes)],
    ['failures that a run keeps whole', mib(limits.fullFailuresBytes)],
    ['a final result shown in `status.result`', kib(limits.shownResultBytes)],
    ['an error message shown in status', `${limits.shownErrorCharacters} characters`],
    [
      'how old the progress may be that a running task reports, as `kubectl get workflows` shows it',
      `${limits.reportSeconds} s`,
    ],
    ['steps listed in status', String(limits.statusSteps)],
    ['failures listed in status', String(limits.statusFailures)],
    ["a workflow's status", kib(limits.statusBytes)],
    ["the checkpoint in a workflow's status", kib(limits.checkpointBytes)],
    ['times a task runs again after its worker was lost', String(limits.lostAttempts)],
  ])('%s: %s', (subject, bound) => {
    expect(boundOf(subject)).toBe(bound);
  });

  test("of the operator's memory, in shares and at 1 GiB", () => {
    const { held, seen, work } = memoryLimitsFor(1024 ** 3);
    const shares = page.slice(page.indexOf('## The operator'));
    for (const [share, size] of [
      ['1/32', mib(held.run)],
      ['1/16, 3/32', `${mib(held.namespace)}, ${mib(held.all)}`],
      ['1/16', mib(seen)],
      ['1/32', mib(work.namespace)],
      ['1/16', mib(work.all)],
    ] as const)
      expect(shares).toContain(`| ${share} | ${size} |`);
  });
});
