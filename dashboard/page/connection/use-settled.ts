import { useEffect, useState } from 'react';

const PAUSE_MS = 300;

/** Debounces the text of a search field, so that the server does not get a request for every keystroke. */
export function useSettled(text: string): string {
  const [settled, setSettled] = useState(text);
  useEffect(() => {
    const timer = setTimeout(() => setSettled(text), PAUSE_MS);
    return () => clearTimeout(timer);
  }, [text]);
  return settled;
}
