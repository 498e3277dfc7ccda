// One result of `kubectl arpeggio doctor`: what was checked, its state, an explanation and a suggested command. `-o
// json` prints these fields.
import { errorText } from '#core/base/error-text.ts';
import type { Why } from '#core/reports/why/why.ts';
import { isKubeError } from '#io/kube/kube-error.ts';

export interface Finding extends Why {
  readonly about: string;
  /**
   * `Unknown`: the user may not read it, or it is not reported yet. `Note`: worth knowing, but nothing is broken.
   */
  readonly state: 'Good' | 'Bad' | 'Unknown' | 'Note';
  /** The other objects that the same cause affects. */
  readonly affects?: readonly string[];
  /** The title or shape of the runs in `about` and `affects` whose names do not say what they do. */
  readonly titles?: Readonly<Record<string, string>>;
}

export function findingOfApiError(about: string, error: unknown): Finding {
  if (!isKubeError(error)) throw error;
  // A check that could not be made shows no harm, unless it is the check of the API server itself.
  return {
    about,
    state: about === 'API server' && error.code !== 'Forbidden' ? 'Bad' : 'Unknown',
    sentence: errorText(error),
  };
}
