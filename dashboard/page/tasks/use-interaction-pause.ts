import { useEffect, useRef, useState } from 'react';

const PAUSE_MS = 5_000;

/**
 * Reports whether the user has pointed at, scrolled or typed in a list in the last few seconds. Pages pause their
 * polling meanwhile, so that rows do not move under the pointer.
 */
export function useInteractionPause() {
  const [isHeld, setHeld] = useState(false);
  const timer = useRef<ReturnType<typeof setTimeout>>(undefined);
  useEffect(() => () => clearTimeout(timer.current), []);
  const onInteraction = (): void => {
    setHeld(true);
    clearTimeout(timer.current);
    timer.current = setTimeout(() => setHeld(false), PAUSE_MS);
  };
  return {
    isHeld,
    handlers: { onPointerMove: onInteraction, onScrollCapture: onInteraction, onKeyDown: onInteraction },
  };
}
