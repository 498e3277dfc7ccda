// React access to the current route, which is stored in the URL fragment.
import { useMemo, useSyncExternalStore } from 'react';
import { hrefWithQuery, parseRoute, type Route, type Query } from './routes.ts';

function subscribe(listener: () => void): () => void {
  window.addEventListener('hashchange', listener);
  window.addEventListener('popstate', listener);
  return () => {
    window.removeEventListener('hashchange', listener);
    window.removeEventListener('popstate', listener);
  };
}

/** Returns the current route. Re-renders when a link or the browser's back and forward buttons change it. */
export function useRoute(): Route {
  const hash = useSyncExternalStore(subscribe, () => location.hash);
  return useMemo(() => parseRoute(hash), [hash]);
}

/** Changes the URL's query without adding a history entry. Used for filters that change on every keystroke. */
export function replaceQuery(route: Route, changes: Query): void {
  history.replaceState(null, '', hrefWithQuery(route, changes));
  window.dispatchEvent(new PopStateEvent('popstate'));
}
