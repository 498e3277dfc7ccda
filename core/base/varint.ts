/**
 * Writes non-negative integers as varints (LEB128): seven bits per byte, least significant first, with the top bit set
 * if more bytes follow. This keeps the checkpoint of a run (the copy of its state in a Workflow's status) small.
 */
export class VarintWriter {
  readonly bytes: number[] = [];

  /** Throws RangeError for anything but an integer from 0 to 2^53 - 1. */
  add(value: number): void {
    if (!Number.isSafeInteger(value) || value < 0) throw new RangeError(`${value} cannot be packed`);
    let rest = value;
    while (rest >= 0x80) {
      this.bytes.push((rest % 0x80) + 0x80);
      rest = Math.floor(rest / 0x80);
    }
    this.bytes.push(rest);
  }
}

/** The bytes are truncated, or were not written by `VarintWriter`. */
export class UnpackError extends Error {
  override readonly name = 'UnpackError';
}

/**
 * Reads varints in the order in which they were written. The input may be corrupt: reading always terminates, and every
 * method throws `UnpackError` if it finds nothing valid.
 */
export class VarintReader {
  readonly #bytes: Uint8Array;
  #at = 0;

  constructor(bytes: Uint8Array) {
    this.#bytes = bytes;
  }

  get isAtEnd(): boolean {
    return this.#at >= this.#bytes.length;
  }

  /** The next `count` bytes, not decoded. */
  takeBytes(count: number): Uint8Array {
    const bytes = this.#bytes.subarray(this.#at, this.#at + count);
    if (bytes.length < count) throw new UnpackError('unexpected end of data');
    this.#at += count;
    return bytes;
  }

  /** Reads the next number. Throws `UnpackError` if it is above `max`. */
  take(max: number = Number.MAX_SAFE_INTEGER): number {
    let value = 0;
    for (let scale = 1; ; scale *= 0x80) {
      const byte = this.#bytes[this.#at];
      if (byte === undefined) throw new UnpackError('unexpected end of data');
      this.#at += 1;
      value += (byte % 0x80) * scale;
      if (value > max) throw new UnpackError(`the decoded value ${value} exceeds the maximum of ${max}`);
      if (byte < 0x80) return value;
    }
  }
}
