import { useEffect, useRef, type ReactNode } from 'react';
import { WrappingTaskName } from '../parts/task-name.tsx';

interface SidePanelProps {
  readonly title: string;
  /** The URL of the page with the panel closed. */
  readonly closeHref: string;
  readonly children: ReactNode;
}

/** A side panel next to a run's graph or task list, for the details of the selected step or task. Escape closes it. */
export function SidePanel({ title, closeHref, children }: SidePanelProps) {
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => {
    heading.current?.focus();
  }, []);
  return (
    <aside
      className="panel"
      aria-labelledby="panel"
      onKeyDown={(event) => {
        if (event.key === 'Escape') location.hash = closeHref;
      }}
    >
      <header>
        <h2 id="panel" ref={heading} tabIndex={-1}>
          <WrappingTaskName task={title} />
        </h2>
        <a className="close" href={closeHref} aria-label="Close">
          ×
        </a>
      </header>
      {children}
    </aside>
  );
}
