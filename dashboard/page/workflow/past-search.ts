// Builds the field selectors with which the dashboard searches the history of ended runs in the data API.

const condition = /^(?:(?:workflow|state|task|queue)!?|since|until)=([^=!(\\]*)$/;

/** Characters that a value in a field selector cannot contain. */
const signs = /[\s,=!()\\]+/;

/**
 * Converts a search text to a field selector. Conditions such as `state=Failed` pass through, and any other word must
 * occur somewhere in the run. `since` applies unless the text has its own, and `''` means no time limit.
 */
export function pastSelectorOf(words: string, since: string): string {
  const parts = words.split(/[\s,]+/).flatMap((word) => {
    const [, value] = condition.exec(word) ?? [];
    if (value !== undefined) return value === '' ? [] : [word];
    return word.split(signs).flatMap((piece) => (piece === '' ? [] : [`text=${piece}`]));
  });
  const isLimited = since !== '' && !parts.some((part) => part.startsWith('since='));
  return [...parts, ...(isLimited ? [`since=${since}`] : [])].join();
}

/** The field selector for runs that succeeded with these tasks before `until`. It can match too many runs. */
export function earlierSelectorOf(tasks: readonly string[], until: string): string {
  const named = tasks.filter((task) => !signs.test(task)).slice(0, 10);
  return ['state=Succeeded', `until=${until}`, ...named.map((task) => `task=${task}`)].join();
}
