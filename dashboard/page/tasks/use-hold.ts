import { useEffect, useRef, useState } from 'react';

const HOLD_MS = 5_000;

/**
 * Reports whether the user has pointed at, scrolled or typed in a list in the last few seconds. Pages pause their
 * polling meanwhile, so that rows do not move under the pointer.
 */
export function useHold() {
  const [isHeld, setHeld] = useState(false);
  const timer = useRef<ReturnType<typeof setTimeout>>(undefined);
  useEffect(() => () => clearTimeout(timer.current), []);
  const hold = (): void => {
    setHeld(true);
    clearTimeout(timer.current);
    timer.current = setTimeout(() => setHeld(false), HOLD_MS);
  };
  return { isHeld, handlers: { onPointerMove: hold, onScrollCapture: hold, onKeyDown: hold } };
}
