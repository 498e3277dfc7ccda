// The dashboard's colour theme (system, light or dark), which is stored in `localStorage`.
import { Observable } from '../connection/observable.ts';

export const themes = ['system', 'light', 'dark'] as const;
export type Theme = (typeof themes)[number];

const KEY = 'arpeggio.theme';

export const theme = new Observable<Theme>(themes.find((name) => name === localStorage.getItem(KEY)) ?? 'system');

export function chooseTheme(name: Theme): void {
  localStorage.setItem(KEY, name);
  theme.set(name);
  applyTheme();
}

/**
 * Sets `data-theme` on the root element. The style sheet has both themes, and this attribute overrides the system
 * preference.
 */
export function applyTheme(): void {
  document.documentElement.dataset['theme'] = theme.get();
}
