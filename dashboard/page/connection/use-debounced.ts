import { useEffect, useState } from 'react';

const DEBOUNCE_MS = 300;

/** Debounces the text of a search field, so that the server does not get a request for every keystroke. */
export function useDebounced(text: string): string {
  const [debounced, setDebounced] = useState(text);
  useEffect(() => {
    const timer = setTimeout(() => setDebounced(text), DEBOUNCE_MS);
    return () => clearTimeout(timer);
  }, [text]);
  return debounced;
}
