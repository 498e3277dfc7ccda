import { useNamespaces } from '../connection/namespace.ts';
import { TaskName } from '../parts/task-name.tsx';

interface TaskCellProps {
  readonly task: string;
  readonly namespace: string;
  /** The page that the row links to. */
  readonly href: string;
}

/**
 * The table cell with a task's name, which is the link of its row. Names are long, so the namespace is added only if
 * the list spans several.
 */
export function TaskCell({ task, namespace, href }: TaskCellProps) {
  return (
    <>
      <a className="row-link" href={href} aria-label={task}>
        <TaskName task={task} />
      </a>
      {useNamespaces().length > 1 ? <span className="faint">{namespace}</span> : null}
    </>
  );
}
