const seconds: Readonly<Record<string, number>> = { s: 1, m: 60, h: 3_600 };

/**
 * Parses a Celery rate limit: `10/s`, `5/m`, `0.5/h`, or `10` for ten per second. Returns the interval between tasks in
 * milliseconds, or 0 for a limit of 0, which means unlimited. Undefined for any other text.
 */
export function parseRateLimitMs(text: string): number | undefined {
  const [, count = '', unit = 's'] = /^(\d+(?:\.\d+)?)(?:\/([smh]))?$/.exec(text) ?? [];
  if (count === '') return undefined;
  return Number(count) === 0 ? 0 : ((seconds[unit] ?? 1) * 1_000) / Number(count);
}
