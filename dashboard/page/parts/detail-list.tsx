import type { ReactNode } from 'react';

export type Detail = readonly [title: string, value: ReactNode];

/** A list of labelled values, for the details of a task or step. Entries without a value are omitted. */
export function DetailList({ facts }: { readonly facts: readonly Detail[] }) {
  return (
    <dl className="facts">
      {facts
        .filter(([, value]) => value !== undefined && value !== '')
        .map(([title, value]) => (
          <div key={title}>
            <dt>{title}</dt>
            <dd>{value}</dd>
          </div>
        ))}
    </dl>
  );
}
