// The header of the page of a queue, pool, template or past run: breadcrumb, name, action buttons, state, and the
// diagnosis if there is one.
import type { ReactNode } from 'react';
import type { Why } from '#core/reports/why/why.ts';
import { StateLabel } from './state-icon.tsx';
import { Diagnosis } from './diagnosis.tsx';

interface ObjectHeaderProps {
  /** The title of the list page that the breadcrumb links to. */
  readonly list: string;
  readonly listHref: string;
  readonly namespace: string;
  readonly name: string;
  /** The name of the object, if `name` is a title. */
  readonly objectName?: string | undefined;
  readonly state: string;
  /** The diagnosis: what is wrong, or why tasks are waiting. */
  readonly why?: Why | undefined;
  readonly children: ReactNode;
}

export function ObjectHeader({ list, listHref, namespace, name, objectName, state, why, children }: ObjectHeaderProps) {
  return (
    <header className="run-head">
      <div className="title-row">
        <div>
          <p className="crumbs">
            <a href={listHref}>{list}</a> / {namespace}
            {objectName === undefined ? null : ` / ${objectName}`}
          </p>
          <h1 id="title">{name}</h1>
        </div>
        {children}
      </div>
      <p className="run-facts">
        <StateLabel state={state} />
      </p>
      {why === undefined ? null : (
        <div className="why why-held">
          <Diagnosis why={why} />
        </div>
      )}
    </header>
  );
}
