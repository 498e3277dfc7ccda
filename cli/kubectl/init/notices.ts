// What `init` has to say about the objects that it generates.

export interface Notice {
  readonly text: string;
  /**
   * Whether the pool may be wrong unless the user decides something. Such a notice is a comment in the YAML. `init --from`
   * prints any other once, with the steps of the switch.
   */
  readonly needsDecision: boolean;
}

/** One step of the switch from the old workers to their pools, or back. */
export interface Step {
  readonly text: string;
  /** The lines of each command. */
  readonly commands: readonly (readonly string[])[];
}

export interface WithNotices<T> {
  readonly value: T;
  readonly notices: readonly Notice[];
}

/** No notice if `text` is false. */
export function decision(text: string | false): readonly Notice[] {
  return text === false ? [] : [{ text, needsDecision: true }];
}

/** No notice if `text` is false. */
export function remark(text: string | false): readonly Notice[] {
  return text === false ? [] : [{ text, needsDecision: false }];
}

export function allOf<T>(parts: readonly WithNotices<T>[]): WithNotices<T[]> {
  return { value: parts.map(({ value }) => value), notices: parts.flatMap(({ notices }) => notices) };
}

export function commentsOf(notices: readonly Notice[]): readonly string[] {
  return notices.map(({ text, needsDecision }) => (needsDecision ? `CHOOSE: ${text}` : text));
}

/** The comments of the YAML for those notices that need a decision. */
export function decisionComments(notices: readonly Notice[]): readonly string[] {
  return [...new Set(commentsOf(notices.filter(({ needsDecision }) => needsDecision)))];
}
