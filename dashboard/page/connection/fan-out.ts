// Sends one request for each namespace or row with limited concurrency, and tolerates partial failures.
import { asProblem } from './problem.ts';

/**
 * Maximum number of concurrent requests. The server limits the requests of each user, and one namespace can be slow.
 */
const maxConcurrency = 6;

/** Like `Promise.allSettled` over the subjects, with limited concurrency. The results are in input order. */
export async function mapSettled<Subject, Result>(
  subjects: readonly Subject[],
  send: (subject: Subject) => Promise<Result>,
): Promise<readonly PromiseSettledResult<Result>[]> {
  const results: PromiseSettledResult<Result>[] = [];
  const pending = [...subjects.entries()];
  const work = async (): Promise<void> => {
    for (let next = pending.shift(); next !== undefined; next = pending.shift()) {
      const [index, subject] = next;
      [results[index]] = await Promise.allSettled([send(subject)]);
    }
  };
  await Promise.all(Array.from({ length: maxConcurrency }, work));
  return results;
}

/**
 * Reads a list in each namespace and concatenates the results. A namespace that fails is skipped, for example because
 * the user lacks permission or its Redis is down. Rejects only if all namespaces fail.
 */
export async function readAcrossNamespaces<Item>(
  namespaces: readonly string[],
  read: (namespace: string) => Promise<readonly Item[]>,
): Promise<readonly Item[]> {
  const results = await mapSettled(namespaces, read);
  const [firstProblem] = results.flatMap((result) => (result.status === 'rejected' ? [asProblem(result.reason)] : []));
  const lists = results.flatMap((result) => (result.status === 'fulfilled' ? [result.value] : []));
  if (lists.length === 0 && firstProblem !== undefined) throw firstProblem;
  return lists.flat();
}
