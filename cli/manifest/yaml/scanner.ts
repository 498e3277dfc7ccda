// The tokenizer of the CLI's YAML reader. It follows libyaml, so that `arpeggio check` reads a manifest exactly as
// kubectl does. `parser.ts` builds a syntax tree from the tokens.
import { blockToken } from './block-token.ts';
import { Cursor, end, isBlank, isBreak, isGap } from './cursor.ts';
import { Refused } from './yaml-error.ts';
import { plainToken, quotedToken } from './scalar-token.ts';
import type { Token, TokenKind } from './token.ts';

const everywhere = new Set(['[', ']', '{', '}', ',', '*', '&', '!', "'", '"']);
/** These are indicators if whitespace follows. Otherwise they start a plain scalar. */
const beforeBlank = new Set(['-', '?', ':']);
const blocks = new Set(['|', '>']);
/** A plain scalar cannot start with these. */
const reserved = new Set(['#', '%', '@', '`', '|', '>', '\t']);

const anchorPattern = /[&*]([\w-]+)(?=[\s\0\x85?:,\]}%@`])/y;

const tagPattern =
  /!(?:<([^>\s]+)>|!([\w;/?:@&=+$,.!~*'()[\]%-]+)|((?![\w-]+!)[\w;/?:@&=+$,.!~*'()[\]%-]*))(?=[\s\0\x85])/y;
const standard = 'tag:yaml.org,2002:';

/** A token that becomes a mapping key if a colon follows on the same line, within `maxKeyLength` characters. */
interface PossibleKey {
  readonly token: number;
  readonly start: number;
  readonly column: number;
  readonly line: number;
  /** Only a key is valid at this position. */
  readonly isRequired: boolean;
}

const maxKeyLength = 1024;
const tab = 0x09;

/**
 * Splits a document into tokens by the rules of libyaml, which kubectl uses: YAML 1.1, where indentation does not
 * matter inside brackets and quotes. No JavaScript library reads YAML that way (docs/decisions/0025).
 */
export class Scanner {
  readonly #cursor: Cursor;
  /**
   * Tokens that were scanned and not yet consumed. A key is recognised only at its colon, so its token is inserted
   * before those scanned since.
   */
  #queue: Token[] = [];
  #head = 0;
  #consumedCount = 0;
  /** The possible key at the block level, and one for each open bracket. */
  readonly #keys: (PossibleKey | undefined)[] = [undefined];
  readonly #keyTokens = new Map<number, PossibleKey>();
  readonly #indents: number[] = [];
  #indent = -1;
  #mayBeKey = true;

  constructor(text: string) {
    this.#cursor = new Cursor(text);
  }

  /** Returns the next token without consuming it. */
  peek(): Token {
    while (this.#head === this.#queue.length || this.#mayBecomeKey()) this.#fetch();
    return this.#queue[this.#head] as Token;
  }

  take(): Token {
    const token = this.peek();
    this.#head += 1;
    this.#consumedCount += 1;
    if (this.#head === this.#queue.length) {
      this.#queue = [];
      this.#head = 0;
    }
    return token;
  }

  #mayBecomeKey(): boolean {
    const key = this.#keyTokens.get(this.#consumedCount);
    return key !== undefined && this.#isNear(key);
  }

  get #isInFlow(): boolean {
    return this.#keys.length > 1;
  }

  #fetch(): void {
    const cursor = this.#cursor;
    this.#skipToToken();
    this.#closeBlocks(cursor.column);
    if (cursor.code() === end) this.#fetchEnd();
    else if (cursor.isAtMarker())
      this.#fetchMarker(cursor.text.charAt(cursor.at) === '-' ? 'DocumentStart' : 'DocumentEnd');
    else {
      const indicator = indicatorAt(cursor, this.#isInFlow);
      if (indicator === undefined) throw new Refused(cursor.at, unknownStart(cursor.text.charAt(cursor.at)));
      this.#fetchers[indicator]();
    }
  }

  readonly #fetchers: Readonly<Record<Indicator, () => void>> = {
    '[': () => this.#openFlow('FlowSequenceStart'),
    '{': () => this.#openFlow('FlowMappingStart'),
    ']': () => this.#closeFlow('FlowSequenceEnd'),
    '}': () => this.#closeFlow('FlowMappingEnd'),
    ',': () => {
      this.#removePossibleKey();
      this.#mayBeKey = true;
      this.#addIndicator('FlowEntry');
    },
    '-': () => this.#fetchEntry('BlockSequenceStart', 'BlockEntry'),
    '?': () => this.#fetchEntry('BlockMappingStart', 'Key'),
    ':': () => this.#fetchValue(),
    '*': () => this.#fetchInKey(() => anchorToken(this.#cursor, 'Alias')),
    '&': () => this.#fetchInKey(() => anchorToken(this.#cursor, 'Anchor')),
    '!': () => this.#fetchInKey(() => tagToken(this.#cursor)),
    "'": () => this.#fetchInKey(() => quotedToken(this.#cursor, "'")),
    '"': () => this.#fetchInKey(() => quotedToken(this.#cursor, '"')),
    '|': () => this.#fetchBlock(),
    '>': () => this.#fetchBlock(),
    plain: () => this.#fetchPlain(),
  };

  #skipToToken(): void {
    const cursor = this.#cursor;
    while (true) {
      // A tab may separate tokens, but is not allowed as indentation.
      while (isBlank(cursor.code()) && (cursor.code() !== tab || this.#isInFlow || !this.#mayBeKey)) cursor.at += 1;
      if (cursor.text.charAt(cursor.at) === '#') cursor.takeLine();
      if (!isBreak(cursor.code())) return;
      cursor.takeBreak();
      if (!this.#isInFlow) this.#mayBeKey = true;
    }
  }

  #add(token: Token, number = this.#consumedCount + this.#queue.length - this.#head): void {
    this.#queue.splice(this.#head + number - this.#consumedCount, 0, token);
  }

  #addIndicator(kind: TokenKind, length = 1): void {
    const start = this.#cursor.at;
    this.#cursor.at += length;
    this.#add({ kind, start, end: this.#cursor.at });
  }

  #fetchEnd(): void {
    // No colon can follow now. Advancing the line rules out every possible key.
    this.#cursor.line += 1;
    this.#fetchMarker('StreamEnd', 0);
  }

  #fetchMarker(kind: TokenKind, length = 3): void {
    this.#closeBlocks(-1);
    this.#removePossibleKey();
    this.#mayBeKey = false;
    this.#addIndicator(kind, length);
  }

  #openFlow(kind: TokenKind): void {
    this.#savePossibleKey();
    this.#keys.push(undefined);
    this.#mayBeKey = true;
    this.#addIndicator(kind);
  }

  #closeFlow(kind: TokenKind): void {
    this.#removePossibleKey();
    if (this.#isInFlow) this.#keys.pop();
    this.#mayBeKey = false;
    this.#addIndicator(kind);
  }

  /** Scans `-` or `?`, either of which opens a block unless one is open at this column. */
  #fetchEntry(block: TokenKind, kind: TokenKind): void {
    if (!this.#isInFlow) {
      if (!this.#mayBeKey) throw new Refused(this.#cursor.at, 'a list cannot start on the same line as its key');
      this.#openBlock(block, this.#cursor.column, { start: this.#cursor.at });
    }
    this.#removePossibleKey();
    this.#mayBeKey = kind === 'BlockEntry' || !this.#isInFlow;
    this.#addIndicator(kind);
  }

  #fetchValue(): void {
    const key = this.#keys.at(-1);
    if (key !== undefined && this.#isNear(key)) {
      this.#add({ kind: 'Key', start: key.start, end: key.start }, key.token);
      this.#openBlock('BlockMappingStart', key.column, key);
      this.#keys[this.#keys.length - 1] = undefined;
      this.#keyTokens.delete(key.token);
      this.#mayBeKey = false;
    } else {
      if (!this.#isInFlow) {
        if (!this.#mayBeKey)
          throw new Refused(this.#cursor.at, 'this line has a second colon; quote the string that contains it');
        this.#openBlock('BlockMappingStart', this.#cursor.column, { start: this.#cursor.at });
      }
      this.#mayBeKey = !this.#isInFlow;
    }
    this.#addIndicator('Value');
  }

  #fetchInKey(tokenOf: () => Token): void {
    this.#savePossibleKey();
    this.#mayBeKey = false;
    this.#add(tokenOf());
  }

  #fetchPlain(): void {
    this.#savePossibleKey();
    const token = plainToken(this.#cursor, { indent: this.#indent + 1, isInFlow: this.#isInFlow });
    this.#mayBeKey = token.endsLine;
    this.#add(token);
  }

  #fetchBlock(): void {
    this.#removePossibleKey();
    this.#mayBeKey = true;
    this.#add(blockToken(this.#cursor, this.#indent));
  }

  #openBlock(
    kind: TokenKind,
    column: number,
    { token, start }: { readonly token?: number; readonly start: number },
  ): void {
    if (this.#isInFlow || this.#indent >= column) return;
    this.#indents.push(this.#indent);
    this.#indent = column;
    this.#add({ kind, start, end: start }, token);
  }

  #closeBlocks(column: number): void {
    if (this.#isInFlow) return;
    while (this.#indent > column) {
      this.#add({ kind: 'BlockEnd', start: this.#cursor.at, end: this.#cursor.at });
      this.#indent = this.#indents.pop() ?? -1;
    }
  }

  #savePossibleKey(): void {
    if (!this.#mayBeKey) return;
    const { column, at: start, line } = this.#cursor;
    const token = this.#consumedCount + this.#queue.length - this.#head;
    this.#removePossibleKey();
    const key = { token, start, column, line, isRequired: !this.#isInFlow && this.#indent === column };
    this.#keys[this.#keys.length - 1] = key;
    this.#keyTokens.set(token, key);
  }

  #removePossibleKey(): void {
    const key = this.#keys.at(-1);
    if (key === undefined) return;
    if (key.isRequired) throw new Refused(key.start, missingColonMessage);
    this.#keys[this.#keys.length - 1] = undefined;
    this.#keyTokens.delete(key.token);
  }

  /** Whether a colon at the cursor is close enough to make the token a key. */
  #isNear({ line, start, isRequired }: PossibleKey): boolean {
    if (line === this.#cursor.line && start + maxKeyLength >= this.#cursor.at) return true;
    if (isRequired) throw new Refused(start, missingColonMessage);
    return false;
  }
}

const missingColonMessage =
  'expected a key followed by a colon, or a continuation of the previous value; check the colon and the ' +
  'indentation';

/** The character that starts a token, or `plain` for an unquoted scalar. */
type Indicator = '[' | ']' | '{' | '}' | ',' | '-' | '?' | ':' | '*' | '&' | '!' | '|' | '>' | "'" | '"' | 'plain';

/** Returns the indicator at the cursor, or undefined if no token can start with that character. */
function indicatorAt(cursor: Cursor, isInFlow: boolean): Indicator | undefined {
  const character = cursor.text.charAt(cursor.at);
  const isAlone = isGap(cursor.code(1)) || (isInFlow && character !== '-');
  const isIndicator =
    everywhere.has(character) || (beforeBlank.has(character) && isAlone) || (blocks.has(character) && !isInFlow);
  if (isIndicator) return character as Indicator;
  return reserved.has(character) ? undefined : 'plain';
}

/** The error message for a character that cannot start a token. */
function unknownStart(character: string): string {
  if (character === '\t') return 'a tab is used for indentation; use spaces';
  if (character === '%')
    return 'kubectl does not accept YAML directives, or unquoted strings that start with %; quote the string';
  return `an unquoted string cannot start with ${character}; put it in quotes`;
}

/** Scans `&name` or `*name`. */
function anchorToken(cursor: Cursor, kind: 'Alias' | 'Anchor'): Token {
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

/** Scans `!!str`, `!mine` or `!<tag:…>`. A standard tag is returned in its short form. */
function tagToken(cursor: Cursor): Token {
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
