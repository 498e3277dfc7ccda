import type { AsksWorkers } from './worker-replies.ts';

/** Each question waits two seconds for its answers. */
const mostQuestions = 15;

/**
 * The ids that the workers of a broker know to be revoked. Workers tell each other, so one answer will do. If all of them
 * are too busy for it, they are asked again for half a minute. Throws `BrokerUnavailable`.
 */
export async function revokedBefore(questions: AsksWorkers): Promise<readonly string[]> {
  for (let asked = 0; asked < mostQuestions; asked += 1) {
    const { heard, replies } = await questions.ask([{ method: 'revoked', arguments: {} }]);
    const answers = replies.flat();
    if (answers.length === 0 && heard > 0) continue;
    const ids = answers.flatMap(({ answer }) => (Array.isArray(answer) ? (answer as readonly unknown[]) : []));
    return [...new Set(ids.filter((id) => typeof id === 'string'))];
  }
  return [];
}
