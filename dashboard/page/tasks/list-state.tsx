// Renders the loading, error and warning states of a list from `useTaskList`, so that pages need to render only its
// items.
import type { ReactNode } from 'react';
import type { Remote } from '../connection/use-remote.ts';
import { Loading, ProblemNotice } from '../parts/notice.tsx';
import type { TaskList } from './task-lists.ts';

interface ListStateProps<Item> {
  readonly list: Remote<TaskList<Item>>;
  readonly what: string;
  /** The equivalent shell command, which is shown if the list cannot be loaded. */
  readonly command: string;
  readonly children: (list: TaskList<Item>) => ReactNode;
}

/** Renders `children` once the list has loaded, below any warnings that it is stale or incomplete. */
export function ListState<Item>({ list: { value, problem, reload }, what, command, children }: ListStateProps<Item>) {
  if (value === undefined)
    return problem === undefined ? (
      <Loading what={what} />
    ) : (
      <ProblemNotice problem={problem} retry={reload} command={command} />
    );
  return (
    <>
      <DataWarnings
        warnings={[...(problem === undefined ? [] : [`This is not up to date. ${problem.message}`]), ...value.warnings]}
      />
      {children(value)}
    </>
  );
}

const MAX_VISIBLE_WARNINGS = 3;

/** Warnings about missing or stale data. All but the first few are collapsed. */
export function DataWarnings({ warnings }: { readonly warnings: readonly string[] }) {
  if (warnings.length === 0) return null;
  const paragraphs = (texts: readonly string[]) => texts.map((text) => <p key={text}>{text}</p>);
  return (
    <div className="lacks" role="note">
      {paragraphs(warnings.slice(0, MAX_VISIBLE_WARNINGS))}
      {warnings.length > MAX_VISIBLE_WARNINGS ? (
        <details>
          <summary>{warnings.length - MAX_VISIBLE_WARNINGS} more</summary>
          {paragraphs(warnings.slice(MAX_VISIBLE_WARNINGS))}
        </details>
      ) : null}
    </div>
  );
}
