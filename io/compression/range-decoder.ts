// The range decoder (arithmetic decoding) with which `lzma-decoder.ts` reads bits from LZMA data.

/** Adaptive bit probabilities. Each is updated by every bit that is decoded with it. */
export type Probabilities = Uint16Array;

/** A probability has 11 bits. Initially, 0 and 1 are equally likely. */
const halfProbability = 1_024;

export function initialProbabilities(count: number): Probabilities {
  return new Uint16Array(count).fill(halfProbability);
}

/** Reads bits that LZMA's range coder packed. */
export class RangeDecoder {
  readonly #bytes: Uint8Array;
  #position = 0;
  #range = 0;
  #code = 0;

  constructor(bytes: Uint8Array) {
    this.#bytes = bytes;
  }

  /** Starts reading at this offset. The first byte is always 0. */
  begin(at: number): void {
    this.#position = at + 1;
    this.#range = 0xffffffff;
    this.#code = 0;
    for (let byte = 0; byte < 4; byte += 1) this.#code = ((this.#code << 8) | this.#next()) >>> 0;
  }

  bit(probabilities: Probabilities, index: number): 0 | 1 {
    this.#refill();
    const probability = probabilities[index] as number;
    const bound = (this.#range >>> 11) * probability;
    if (this.#code < bound) {
      this.#range = bound;
      probabilities[index] = probability + ((2_048 - probability) >>> 5);
      return 0;
    }
    this.#range -= bound;
    this.#code -= bound;
    probabilities[index] = probability - (probability >>> 5);
    return 1;
  }

  /** Reads bits that have a fixed probability of one half. */
  directBits(count: number): number {
    let value = 0;
    for (let left = count; left > 0; left -= 1) {
      this.#refill();
      this.#range >>>= 1;
      const isOne = this.#code >= this.#range;
      if (isOne) this.#code -= this.#range;
      value = value * 2 + (isOne ? 1 : 0);
    }
    return value;
  }

  /** Reads a number of `bits` bits, most significant first. `from` is the offset of its probabilities. */
  number(probabilities: Probabilities, bits: number, from = 0): number {
    let node = 1;
    for (let left = bits; left > 0; left -= 1) node = (node << 1) | this.bit(probabilities, from + node);
    return node - (1 << bits);
  }

  /** Like `number`, but least significant bit first. */
  reversedNumber(probabilities: Probabilities, bits: number, from = 0): number {
    let node = 1;
    let value = 0;
    for (let bitIndex = 0; bitIndex < bits; bitIndex += 1) {
      const bit = this.bit(probabilities, from + node);
      node = (node << 1) | bit;
      value |= bit << bitIndex;
    }
    return value;
  }

  #refill(): void {
    if (this.#range >= 0x1000000) return;
    this.#range = (this.#range << 8) >>> 0;
    this.#code = ((this.#code << 8) | this.#next()) >>> 0;
  }

  #next(): number {
    const byte = this.#bytes[this.#position];
    if (byte === undefined) throw new RangeError('the compressed data ends too early');
    this.#position += 1;
    return byte;
  }
}
