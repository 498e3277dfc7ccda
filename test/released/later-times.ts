/** A time in ISO 8601. */
const written = /\b20\d\d-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d+)?(?=Z|\+00:00)/g;

/**
 * A number that may count seconds, milliseconds or microseconds since 1970. The name of an attempt ends with one,
 * and the name of a kept log has one with a leading zero.
 */
const counted = /(?:(?<![\w.-])|(?<=\.\d\.)|(?<=\n0))(\d{10})(?=(?:\d{3}){0,2}(?![\w-]))/g;

/** A number is taken for a time only if it is this close to the recording. */
const nearSeconds = 86_400;

/**
 * Returns a function that moves all times in a recorded text by `laterSeconds`. Times in slots count from the beginning
 * of their run, so they need not move.
 */
export function laterTimes(recordedAtMs: number, laterSeconds: number): (text: string) => string {
  const laterText = (time: string): string =>
    new Date(Date.parse(`${time.slice(0, 19)}Z`) + laterSeconds * 1_000).toISOString().slice(0, 19) + time.slice(19);
  const laterNumber = (seconds: string): string =>
    Math.abs(Number(seconds) - recordedAtMs / 1_000) < nearSeconds ? String(Number(seconds) + laterSeconds) : seconds;
  return (text) => text.replaceAll(written, laterText).replaceAll(counted, laterNumber);
}
