// Renders the state of a run, task, queue or pool as a coloured SVG icon, with or without its label.
import type { ReactNode } from 'react';
import { stateStyleOf, type Shape } from '../text/state-styles.ts';

const strokeStyle = {
  fill: 'none',
  stroke: 'currentColor',
  strokeWidth: 1.8,
  strokeLinecap: 'round',
  strokeLinejoin: 'round',
} as const;

const icons: Readonly<Record<Shape, ReactNode>> = {
  check: <path d="M3.5 8.5l3 3 6-7" {...strokeStyle} />,
  cross: <path d="M4 4l8 8M12 4l-8 8" {...strokeStyle} strokeWidth={2.2} />,
  ring: <circle cx="8" cy="8" r="4.6" {...strokeStyle} />,
  disc: <circle cx="8" cy="8" r="5" fill="currentColor" />,
  square: <rect x="3.8" y="3.8" width="8.4" height="8.4" rx="1.6" {...strokeStyle} />,
  dash: <path d="M4 8h8" {...strokeStyle} />,
  clock: (
    <>
      <circle cx="8" cy="8" r="5.6" {...strokeStyle} />
      <path d="M8 5v3.2l2 1.3" {...strokeStyle} />
    </>
  ),
  pause: <path d="M5.6 4v8M10.4 4v8" {...strokeStyle} strokeWidth={2.4} />,
  turn: <path d="M12.6 8a4.6 4.6 0 1 1-1.5-3.4M12.8 2.6v2.8H10" {...strokeStyle} />,
  alert: (
    <>
      <path d="M8 2.4l6 10.8H2z" {...strokeStyle} />
      <path d="M8 6.6v3M8 11.4v.1" {...strokeStyle} />
    </>
  ),
};

/** The icon of a state. Put the label next to it, or set `isAlone` so that screen readers announce it. */
export function StateIcon({ state, isAlone = false }: { readonly state: string; readonly isAlone?: boolean }) {
  const { shape, tone, word } = stateStyleOf(state);
  const ariaProps = isAlone ? ({ role: 'img', 'aria-label': word } as const) : ({ 'aria-hidden': true } as const);
  return (
    <svg className={`mark tone-${tone}`} viewBox="0 0 16 16" width="16" height="16" {...ariaProps}>
      {icons[shape]}
    </svg>
  );
}

/** The icon and label of a state, in its colour. */
export function StateLabel({ state }: { readonly state: string }) {
  const { tone, word } = stateStyleOf(state);
  return (
    <span className={`state tone-${tone}`}>
      <StateIcon state={state} />
      {word}
    </span>
  );
}
