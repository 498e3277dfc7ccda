import { getEventListeners } from 'node:events';

/**
 * Prevents a memory leak between simulated worlds by tracking the signals that `AbortSignal.any` creates. The returned
 * function stops the tracking and removes their listeners.
 *
 * Node keeps such a signal for as long as it has a listener. A world ends while its operators still listen, so each
 * world would stay in memory, and every full garbage collection would walk through all of them.
 */
export function trackJoinedSignals(): () => void {
  const before = Object.getOwnPropertyDescriptor(AbortSignal, 'any')!;
  const join = AbortSignal.any.bind(AbortSignal);
  const joined: AbortSignal[] = [];
  AbortSignal.any = (signals) => {
    const signal = join(signals);
    joined.push(signal);
    return signal;
  };
  return () => {
    Object.defineProperty(AbortSignal, 'any', before);
    for (const signal of joined) {
      const listeners = getEventListeners(signal, 'abort') as (() => void)[];
      for (const listener of listeners) signal.removeEventListener('abort', listener);
    }
  };
}
