import { truncateStart } from '#core/base/truncate.ts';
import { logLimits, type StoredLog } from '#core/logs/stored-log.ts';

const maxBytes = logLimits.attemptBytes;

/** A bounded buffer that retains the last bytes of one task attempt's log output. */
export class LogTail {
  #text = '';

  add(text: string): void {
    this.#text += text;
    // Slightly more than fits is retained, so that `read` detects the truncation.
    if (this.#text.length > 2 * maxBytes) this.#text = truncateStart(this.#text, maxBytes + 2);
  }

  read(): Pick<StoredLog, 'text' | 'isCut'> {
    const bytes = Buffer.from(this.#text);
    if (bytes.length <= maxBytes) return { text: bytes.toString(), isCut: false };
    // The cut may fall within a character.
    return { text: bytes.toString('utf8', bytes.length - maxBytes).replace(/^\uFFFD+/, ''), isCut: true };
  }
}
