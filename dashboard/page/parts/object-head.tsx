// The header of the page of a queue, pool, template or past run: breadcrumb, name, action buttons, state, and the
// diagnosis if there is one.
import type { ReactNode } from 'react';
import type { Why } from '#core/why/why.ts';
import { StateWord } from './state-mark.tsx';
import { Diagnosis } from './why-lines.tsx';

interface ObjectHeadProps {
  /** The title of the list page that the breadcrumb links to. */
  readonly list: string;
  readonly listHref: string;
  readonly namespace: string;
  readonly name: string;
  readonly state: string;
  /** The diagnosis: what is wrong, or why tasks are waiting. */
  readonly why?: Why | undefined;
  readonly children: ReactNode;
}

export function ObjectHead({ list, listHref, namespace, name, state, why, children }: ObjectHeadProps) {
  return (
    <header className="run-head">
      <div className="title-row">
        <div>
          <p className="crumbs">
            <a href={listHref}>{list}</a> / {namespace}
          </p>
          <h1 id="title">{name}</h1>
        </div>
        {children}
      </div>
      <p className="run-facts">
        <StateWord state={state} />
      </p>
      {why === undefined ? null : (
        <div className="why why-held">
          <Diagnosis why={why} />
        </div>
      )}
    </header>
  );
}
