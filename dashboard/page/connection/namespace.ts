// The state of the dashboard's namespace selector, which all lists use as a filter.
import { useContext, useMemo } from 'react';
import { Cell, useCell } from './cell.ts';
import { SessionContext } from './session.ts';

/** The selected namespace. Empty means all namespaces that the user may see. */
export const chosenNamespace = new Cell('');

/** The namespaces that lists should show: the selected one, or all that the user may see. */
export function useNamespaces(): readonly string[] {
  const { namespaces } = useContext(SessionContext);
  const chosen = useCell(chosenNamespace);
  return useMemo(() => (chosen === '' ? namespaces : [chosen]), [namespaces, chosen]);
}
