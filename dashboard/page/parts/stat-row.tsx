import type { ReactNode } from 'react';

export type Stat = readonly [title: string, value: ReactNode];

/** A horizontal row of labelled key numbers, at the top of the page of a queue, pool, task or past run. */
export function StatRow({ figures }: { readonly figures: readonly Stat[] }) {
  return (
    <dl className="figures">
      {figures.map(([title, value]) => (
        <div key={title}>
          <dt>{title}</dt>
          <dd>{value}</dd>
        </div>
      ))}
    </dl>
  );
}
