// Row selection for the lists of Workflows, queues and pools: the state of the checkboxes, and the toolbar of bulk
// actions for the selected rows.
import { useContext, useState, type ReactNode } from 'react';
import { mayChangeIn, SessionContext, type Changeable } from '../connection/session.ts';
import type { Choice } from '../parts/virtual-table.tsx';
import { ActionButtons } from './action-buttons.tsx';
import type { Action } from './action.ts';
import { forMany } from './for-many.ts';

interface Row {
  readonly uid: string;
  readonly namespace: string;
  readonly name: string;
}

interface RowKind<Each> {
  readonly kind: Changeable;
  readonly noun: string;
  readonly actionsOf: (row: Each) => readonly Action[];
}

/**
 * Returns the selection state and the bulk action buttons. Only visible rows count as selected, so an action never
 * changes a row that a filter hides. A user who may change none of the rows gets no checkboxes.
 */
export function useChosenRows<Each extends Row>(
  rows: readonly Each[],
  { kind, noun, actionsOf }: RowKind<Each>,
): { readonly choice: Choice<Each> | undefined; readonly buttons: ReactNode } {
  const session = useContext(SessionContext);
  const [uids, setUids] = useState<ReadonlySet<string>>(new Set());
  if (!rows.some(({ namespace }) => mayChangeIn(session, kind, namespace))) return { choice: undefined, buttons: null };
  const chosen = rows.filter(({ uid }) => uids.has(uid));
  const choice: Choice<Each> = {
    nameOf: ({ name }) => name,
    has: ({ uid }) => uids.has(uid),
    set: (some, isChosen) => {
      const changed = new Set(some.map(({ uid }) => uid));
      setUids(new Set(isChosen ? [...uids, ...changed] : [...uids].filter((uid) => !changed.has(uid))));
    },
  };
  const actions = chosen.flatMap((row) => actionsOf(row).map((action) => ({ ...action, name: row.name })));
  // The buttons stay mounted when no row is selected, because their dialog must outlive the rows that an action removes
  // from the list.
  const buttons = (
    <div className="chosen" role="toolbar" aria-label="Chosen rows">
      {chosen.length === 0 ? null : <span>{chosen.length.toLocaleString('en')} chosen</span>}
      <ActionButtons actions={forMany(actions, noun)} done={() => setUids(new Set())} />
    </div>
  );
  return { choice, buttons };
}
