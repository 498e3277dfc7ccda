import { expect, test } from 'vitest';
import { decodeResultMeta } from '#core/celery/results/result-meta.ts';
import { findTasks } from '#core/queues/contents/find-tasks.ts';
import { messageFactsOf } from '#core/queues/contents/message-facts.ts';
import { showTaskResult } from '#core/queues/contents/show-task-result.ts';
import { showWorkflowTask } from '#core/queues/contents/show-workflow-task.ts';
import { stepAt } from '#core/runs/canvas/plan.ts';
import { itemsWithValues } from '#core/runs/workflow/status/member-items.ts';
import { TaskTimes } from '#core/runs/workflow/status/task-times.ts';
import { aRunView } from '../../support/runs/run-view.ts';

const maxCharacters = 50;
const resultMeta = (json: string) => `{"status": "SUCCESS", "result": ${json}, "traceback": null, "task_id": "t"}`;

function messageFacts(args: string, kwargs: string) {
  const properties = { body_encoding: 'base64', delivery_info: {} };
  const body = btoa(`[${args}, ${kwargs}, {}]`);
  const message = { body, 'content-type': 'application/json', headers: { task: 'a', id: 't' }, properties };
  return messageFactsOf({ text: JSON.stringify(message), isCut: false }, { maxCharacters });
}

const shownAs: Record<string, (json: string) => string | undefined> = {
  'the arguments of a message': (json) => messageFacts(json, '{}').args,
  'the keyword arguments of a message': (json) => messageFacts('[]', `{"":${json}}`).kwargs?.slice(4, -1),
  'a TaskResult': (json) =>
    showTaskResult(
      { id: 't', bytes: 1, text: resultMeta(json), isWhole: true, expiresAtMs: undefined },
      { namespace: 'n', workflow: undefined, maxCharacters },
    ).result,
  'the result of a WorkflowTask': (json) => {
    const identity = { uid: 'aaaaaaaa-bbbb-4000-8000-000000000000', run48: 'aaaaaaaabbbb', round: 0, roundsAt: [] };
    const run = { namespace: 'n', workflow: 'w', identity, view: aRunView({ task: 'a' }, {}) };
    const [task] = findTasks(run, { wanted: [], failedFirst: false, limit: 1, after: undefined }).tasks;
    const decoded = decodeResultMeta(resultMeta(json));
    const stored = decoded.ok ? decoded.value : undefined;
    const times = new TaskTimes(run.view.plan, run.view.state, []);
    return showWorkflowTask(run, task!, { times, queueOf: () => 'q', stored, maxCharacters, isAlone: true }).result;
  },
  'the item of a map': (json) => {
    const spec = { chain: [{ task: 'list' }, { map: { task: 'read' } }] };
    const view = aRunView(spec, { list: [{ state: 'Succeeded', kept: `[${json}]` }] });
    return itemsWithValues(view, { step: stepAt(view.plan, 3), member: 0 }, maxCharacters)[0]?.value;
  },
};

test.for(Object.keys(shownAs))('text that Python stored with ASCII escapes is readable in %s', (place) => {
  expect(shownAs[place]!(String.raw`["\u6587\u4ef6\u202e.pdf", 1.0, 12345678901234567890]`)).toBe(
    String.raw`["文件\u202e.pdf", 1.0, 12345678901234567890]`,
  );
});
