// Part of the CLI's YAML scanner: scans anchors, aliases and tags.
import type { Cursor } from './cursor.ts';
import { Refused } from './yaml-error.ts';
import type { Token } from './token.ts';

const anchorPattern = /[&*]([\w-]+)(?=[\s\0\x85?:,\]}%@`])/y;

/** Scans `&name` or `*name`. */
export function anchorToken(cursor: Cursor, kind: 'Alias' | 'Anchor'): Token {
  const start = cursor.at;
  const name = cursor.take(anchorPattern)?.[1];
  if (name === undefined)
    throw new Refused(
      start,
      `${kind === 'Anchor' ? '&' : '*'} must be followed by an anchor name of letters, digits, _ and -; if ` +
        'this is a string, quote it',
    );
  return { kind, start, end: cursor.at, text: name };
}

const tagPattern =
  /!(?:<([^>\s]+)>|!([\w;/?:@&=+$,.!~*'()[\]%-]+)|((?![\w-]+!)[\w;/?:@&=+$,.!~*'()[\]%-]*))(?=[\s\0\x85])/y;
const standard = 'tag:yaml.org,2002:';

/** Scans `!!str`, `!mine` or `!<tag:…>`. A standard tag is returned in its short form. */
export function tagToken(cursor: Cursor): Token {
  const start = cursor.at;
  const found = cursor.take(tagPattern);
  if (found === undefined)
    throw new Refused(
      start,
      '! starts a tag such as !!str, which must be followed by a space; if this is a string, quote it',
    );
  const [, whole, short, own = ''] = found;
  const text = short === undefined ? (whole?.replace(standard, '!!') ?? `!${own}`) : `!!${short}`;
  return { kind: 'Tag', start, end: cursor.at, text };
}
