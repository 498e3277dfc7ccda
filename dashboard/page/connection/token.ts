// Stores the user's Kubernetes bearer token in `sessionStorage`, and accepts one that is passed in the URL fragment.
import { Observable } from './observable.ts';

const KEY = 'arpeggio.token';

/** The user's token. It lasts until the tab is closed. */
export const token = new Observable<string>(sessionStorage.getItem(KEY) ?? '');

export function storeToken(value: string): void {
  if (value === '') sessionStorage.removeItem(KEY);
  else sessionStorage.setItem(KEY, value);
  token.set(value);
}

/**
 * Stores the token from a URL that ends in `#token=…`, and removes it from the URL so that nobody copies it with a
 * link.
 */
export function consumeTokenFromUrl(): void {
  const given = tokenIn(location.hash);
  if (given === undefined) return;
  history.replaceState(null, '', '#/');
  storeToken(given);
}

export function tokenIn(hash: string): string | undefined {
  const value = new URLSearchParams(hash.replace(/^#/, '')).get('token');
  return value === null || value === '' ? undefined : value.trim();
}
