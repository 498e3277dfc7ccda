// Sends one request for each namespace or row with limited concurrency, and tolerates partial failures.
import { asProblem } from './problem.ts';

/**
 * Maximum number of concurrent requests. The server limits the requests of each user, and one namespace can be slow.
 */
const maxConcurrency = 6;

/** Like `Promise.allSettled` over the subjects, with limited concurrency. The results are in input order. */
export async function askEach<Subject, Answer>(
  subjects: readonly Subject[],
  ask: (subject: Subject) => Promise<Answer>,
): Promise<readonly PromiseSettledResult<Answer>[]> {
  const answers: PromiseSettledResult<Answer>[] = [];
  const left = [...subjects.entries()];
  const work = async (): Promise<void> => {
    for (let next = left.shift(); next !== undefined; next = left.shift()) {
      const [index, subject] = next;
      [answers[index]] = await Promise.allSettled([ask(subject)]);
    }
  };
  await Promise.all(Array.from({ length: maxConcurrency }, work));
  return answers;
}

/**
 * Reads a list in each namespace and concatenates the results. A namespace that fails is skipped, for example because
 * the user lacks permission or its Redis is down. Rejects only if all namespaces fail.
 */
export async function readAcrossNamespaces<Item>(
  namespaces: readonly string[],
  read: (namespace: string) => Promise<readonly Item[]>,
): Promise<readonly Item[]> {
  const answers = await askEach(namespaces, read);
  const [refused] = answers.flatMap((answer) => (answer.status === 'rejected' ? [asProblem(answer.reason)] : []));
  const lists = answers.flatMap((answer) => (answer.status === 'fulfilled' ? [answer.value] : []));
  if (lists.length === 0 && refused !== undefined) throw refused;
  return lists.flat();
}
