import { errorText } from '#core/base/error-text.ts';
import type { Why } from '#core/why/why.ts';
import { isKubeError } from '#io/kube/kube-error.ts';

export interface Finding extends Why {
  readonly about: string;
  /** Unknown: the caller may not see it, or a server does not report it. Note: it is worth knowing, and nothing is broken. */
  readonly state: 'Good' | 'Bad' | 'Unknown' | 'Note';
  /** The other objects that suffer from the same cause. */
  readonly affects?: readonly string[];
}

export function unanswered(about: string, error: unknown): Finding {
  if (!isKubeError(error)) throw error;
  return { about, state: error.code === 'Forbidden' ? 'Unknown' : 'Bad', sentence: errorText(error) };
}
