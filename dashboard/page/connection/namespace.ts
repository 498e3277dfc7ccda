// The state of the dashboard's namespace selector, which all lists use as a filter.
import { useContext, useMemo } from 'react';
import { Observable, useObservable } from './observable.ts';
import { SessionContext } from './session.ts';

/** The selected namespace. Empty means all namespaces that the user may see. */
export const selectedNamespace = new Observable('');

/** The namespaces that lists should show: the selected one, or all that the user may see. */
export function useNamespaces(): readonly string[] {
  const { namespaces } = useContext(SessionContext);
  const selected = useObservable(selectedNamespace);
  return useMemo(() => (selected === '' ? namespaces : [selected]), [namespaces, selected]);
}
