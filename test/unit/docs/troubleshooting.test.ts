import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { beatSendingReasons } from '#core/resources/worker-pool/beat-sending-reasons.ts';
import * as reasons from '#core/resources/reasons.ts';
import { redisMemoryReasons } from '#core/resources/task-queue/redis-memory-reasons.ts';
import { takesCanvasesReasons } from '#core/resources/task-queue/takes-canvases-reasons.ts';
import { cronWorkflowReasons, skipReasons } from '#core/resources/schedules/schedule-reasons.ts';
import { workerLostExceptions } from '#core/runs/workflow/decide/observe-result.ts';

const read = (page: string): string =>
  readFileSync(new URL(`../../../docs/look-up/troubleshooting-${page}.md`, import.meta.url), 'utf8');

/** The first cells of the table below a heading. A row that says nothing about its reason does not count. */
function reasonsBelow(text: string, heading: string): string[] {
  const [, part = ''] = text.split(`\n${heading}\n`);
  const table = part.slice(part.indexOf('\n|')).split(/\n\n/)[0] ?? '';
  return [...table.matchAll(/^\| `(\w+)` \| [^|]+ \|$/gm)].map(([, word]) => word ?? '');
}

describe('the troubleshooting pages', () => {
  test.each([
    ['workflows', 'Condition `Succeeded`', reasons.workflowReasons],
    ['workflows', 'Events', reasons.workflowEventReasons],
    ['tasks', 'Failures that no task raised', reasons.failureTypes],
    ['schedules', 'A WorkflowTemplate', reasons.workflowTemplateReasons],
    ['schedules', 'A CronWorkflow', cronWorkflowReasons],
    ['schedules', 'Why a time was skipped', skipReasons],
    ['schedules', 'The beat of a pool', beatSendingReasons],
    ['queues', 'Condition `Ready`', reasons.taskQueueReasons],
    ['queues', 'Condition `MessagesKept`', reasons.messagesKeptReasons],
    ['queues', 'Condition `TakesCanvases`', takesCanvasesReasons],
    ['queues', 'Condition `RedisMemoryAvailable`', redisMemoryReasons],
    ['queues', 'Events', reasons.taskQueueEventReasons],
    ['pools', 'Events', reasons.workerPoolEventReasons],
    ['pools', 'Condition `Ready`', reasons.workerPoolReadyReasons],
    ['pools', 'Condition `ScalingLimited`', reasons.scalingLimitedReasons],
    ['pools', 'Condition `PodsSchedulable`', reasons.podsSchedulableReasons],
    ['settings', 'Condition `SettingsSafe`', reasons.settingsSafeReasons],
  ])('list exactly the reasons that the code defines, on the page "%s" under "%s"', (page, title, table) => {
    expect(reasonsBelow(read(page), `## ${title}`).toSorted()).toEqual(Object.keys(table).toSorted());
  });

  test('link to a table in the reference with exactly the reasons of a scaling decision', () => {
    const reference = readFileSync(new URL('../../../docs/look-up/reference.md', import.meta.url), 'utf8');
    expect(read('pools')).toContain('(reference.md#workerpool-statuslastdecision)');
    expect(reasonsBelow(reference, '### WorkerPool, status.lastDecision').toSorted()).toEqual(
      Object.keys(reasons.scalingDecisionReasons).toSorted(),
    );
  });

  test.each([...workerLostExceptions])('explain the exception %s, with which a worker reports a lost task', (name) => {
    expect(read('tasks')).toContain(`\`${name}\``);
  });

  test('cover every set of condition and Event reasons that the code exports', () => {
    expect(Object.keys(reasons).toSorted()).toEqual([
      'failureTypes',
      'messagesKeptReasons',
      'podsSchedulableReasons',
      'scalingDecisionReasons',
      'scalingLimitedReasons',
      'settingsSafeReasons',
      'taskQueueEventReasons',
      'taskQueueReasons',
      'workerPoolEventReasons',
      'workerPoolReadyReasons',
      'workflowEventReasons',
      'workflowReasons',
      'workflowTemplateReasons',
    ]);
  });
});
