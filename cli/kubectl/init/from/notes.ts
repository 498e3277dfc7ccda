// What `init --from` has to say about a conversion.

export interface Note {
  readonly text: string;
  /**
   * Whether the pool may be wrong unless the user decides something. Such a note is a comment in the YAML. Any other
   * is printed once, with the steps of the switch.
   */
  readonly needsDecision: boolean;
}

export interface Noted<T> {
  readonly value: T;
  readonly notes: readonly Note[];
}

/** No note if `text` is false. */
export function decision(text: string | false): readonly Note[] {
  return text === false ? [] : [{ text, needsDecision: true }];
}

/** No note if `text` is false. */
export function remark(text: string | false): readonly Note[] {
  return text === false ? [] : [{ text, needsDecision: false }];
}

export function allOf<T>(parts: readonly Noted<T>[]): Noted<T[]> {
  return { value: parts.map(({ value }) => value), notes: parts.flatMap(({ notes }) => notes) };
}

/** The comments of the YAML for those notes that need a decision. */
export function decisionComments(notes: readonly Note[]): readonly string[] {
  return [...new Set(notes.filter(({ needsDecision }) => needsDecision).map(({ text }) => `CHOOSE: ${text}`))];
}

/** Reads comments that were written for the other form of `init`. */
export function notesOfComments(comments: readonly string[]): readonly Note[] {
  return comments.map((text) => ({ text: text.replace(/^CHOOSE: /, ''), needsDecision: text.startsWith('CHOOSE: ') }));
}
