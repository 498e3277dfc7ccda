// Warns about what is lost when `arpeggio from-celery` writes a canvas as YAML: task ids, custom headers, priorities
// above 9, names of queues, and the order of dictionary keys.
import { JsonPart } from '#core/base/json-part.ts';
import type { JsonText } from '#core/base/json-text.ts';
import type { Element, TaskElement } from '#core/runs/canvas/element.ts';
import { tasksIn } from '#core/runs/canvas/traverse-elements.ts';
import { taskQueueName } from '../app/task-queue-name.ts';
import type { TranslationWarnings } from '../translation-warnings.ts';
import { excerpt } from '../wire-signature.ts';

const advice = 'send the canvas to arpeggio.run if that matters';

export function warnAboutYamlLosses(root: Element, warnings: TranslationWarnings): void {
  for (const element of tasksIn(root))
    for (const [kind, loss] of lossesOf(element)) warnings.add(kind, `${excerpt(element.task)} has ${loss}; ${advice}`);
}

type TaskQueueOf = (queue: string) => string | undefined;

/** The YAML has only the TaskQueue's name, which is a guess, because the converter sees no cluster. */
export function withRenameWarnings(
  warnings: TranslationWarnings,
  taskQueueOf: TaskQueueOf = taskQueueName,
): TaskQueueOf {
  return (queue) => {
    const name = taskQueueOf(queue);
    if (name !== undefined && name !== queue)
      warnings.add(
        `queue ${queue}`,
        `the queue ${excerpt(queue)} is written as TaskQueue ${name}; give that TaskQueue queueName: ${excerpt(queue)}, or name the one that has it`,
      );
    return name;
  };
}

function lossesOf({ args, kwargs, sent = {} }: TaskElement): readonly (readonly [kind: string, loss: string])[] {
  const headers = Object.keys(sent.headers ?? {}).filter((name) => !/^(group|group_index|stamped_headers)$/.test(name));
  const values = [...args.map((text) => JsonPart.of(text as JsonText)), ...innerOf(JsonPart.of(kwargs as JsonText))];
  return [
    ...(sent.id === undefined ? [] : [['task_id', 'a task_id, which the YAML omits'] as const]),
    ...(sent.priority === undefined
      ? []
      : [['priority', `the priority ${sent.priority}, which is capped at 9 in the YAML`] as const]),
    ...headers.map((name) => [`header ${name}`, `the header ${excerpt(name)}, which the YAML omits`] as const),
    ...(values.some(hasUnsortedKeys) ? [['order', 'a dictionary whose keys Kubernetes will sort'] as const] : []),
  ];
}

function innerOf(value: JsonPart): readonly JsonPart[] {
  return value.items() ?? [...(value.fields()?.values() ?? [])];
}

function hasUnsortedKeys(value: JsonPart): boolean {
  const keys = [...(value.fields()?.keys() ?? [])];
  return keys.some((key, at) => key < (keys[at - 1] ?? '')) || innerOf(value).some(hasUnsortedKeys);
}
