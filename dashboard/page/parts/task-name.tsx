import { splitTaskName } from '#core/base/task-name.ts';

/** Shows a task's name on one line. If it is too long, it loses its module first, and then the end of its function. */
export function TaskName({ task }: { readonly task: string }) {
  const [module, func] = splitTaskName(task);
  if (module === '')
    return (
      <span className="clip task-label" title={task}>
        {task}
      </span>
    );
  return (
    <span className="clip task-label end-kept" title={task}>
      <bdi dir="ltr">
        <span className="task-module">{module}</span>
        <span className="clip task-function">{func}</span>
      </bdi>
    </span>
  );
}

/** Shows the whole name. If it is too long, the line breaks between the module and the function. */
export function WrappingTaskName({ task }: { readonly task: string }) {
  const [module, func] = splitTaskName(task);
  return (
    <>
      {module}
      <wbr />
      {func}
    </>
  );
}
