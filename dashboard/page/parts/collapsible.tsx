import { useState, type ReactNode } from 'react';

/**
 * A collapsible section. Its content is mounted when it is first opened, so nothing is fetched for a section that stays
 * closed.
 */
export function Collapsible({
  title,
  isOpen,
  children,
}: {
  readonly title: ReactNode;
  readonly isOpen: boolean;
  readonly children: ReactNode;
}) {
  const [wasOpened, setOpened] = useState(isOpen);
  return (
    <details
      open={isOpen}
      onToggle={(event) => {
        if (event.currentTarget.open) setOpened(true);
      }}
    >
      <summary>{title}</summary>
      {wasOpened ? children : null}
    </details>
  );
}
