// Keeps `why` from presenting old status as current while no operator is running. Without one, an empty queue and an
// idle pool are only what was true when it stopped.
import type { ObjectIdentity, Why, WhyContext } from './why.ts';

export function isStale({ namespace }: ObjectIdentity, { staleNamespaces = [] }: WhyContext): boolean {
  return staleNamespaces.includes(namespace);
}

/** `question` is an indirect question, such as `whether tasks wait in TaskQueue a`. */
export function unknownWithoutOperator(question: string): Why {
  return { sentence: `it is not known ${question}, because no operator is running` };
}

export function asLastReported(why: Why): Why {
  return { ...why, sentence: `when the operator last reported: ${why.sentence}` };
}
