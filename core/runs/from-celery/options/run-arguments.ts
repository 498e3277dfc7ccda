// Parses the keyword arguments of `arpeggio.run`, with which a Celery client sets options of the entire run, such as
// its deadline.
import { defined } from '#core/base/defined.ts';
import { numberOf, secondsToDuration } from './celery-time.ts';
import { Untranslatable } from '../untranslatable.ts';
import { excerpt, type Fields } from '../wire-signature.ts';

/** Fields of a Workflow's spec that a client can give as keyword arguments of `arpeggio.run`. */
const runArguments = [
  'deadline',
  'ttlAfterFinished',
  'maxParallel',
  'defaultQueue',
  'showResult',
  'noCache',
  'limit',
  'waitForRelease',
] as const;
const durationFields: ReadonlySet<string> = new Set(['deadline', 'ttlAfterFinished']);

/**
 * Also accepts Python's spelling: `ttl_after_finished=3600`. A numeric duration is in seconds. Throws `Untranslatable`.
 */
export function readRunArguments(kwargs: Fields, other?: string): Fields {
  return Object.fromEntries(
    Object.entries(kwargs).map(([key, value]) => {
      const name = camelCase(key);
      if (!runArguments.some((known) => known === name))
        throw new Untranslatable(
          'arpeggio.run',
          `has no argument ${excerpt(key)}; besides ` +
            `${other === undefined ? 'the canvas, it accepts' : `the template, it accepts ${other},`} ` +
            runArguments.join(', '),
        );
      if (name === 'limit' && typeof value === 'object' && value !== null)
        return [
          name,
          Object.fromEntries(Object.entries(defined(value)).map(([inner, each]) => [camelCase(inner), each])),
        ];
      const seconds = durationFields.has(name) ? numberOf(value) : undefined;
      return [name, seconds === undefined ? value : secondsToDuration(seconds)];
    }),
  );
}

function camelCase(key: string): string {
  return key.replace(/_([a-z])/g, (_, letter: string) => letter.toUpperCase());
}
