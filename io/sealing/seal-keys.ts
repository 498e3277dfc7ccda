// Encrypts and decrypts the values of one Workflow with AES-256-GCM. The key for that derives from the operator's key
// and the Workflow's namespace and name, so a value that is copied to another Workflow cannot be decrypted.
import { createCipheriv, createDecipheriv, createHmac, randomBytes } from 'node:crypto';
import { inflateRawSync } from 'node:zlib';
import { fail, ok, type Result } from '#core/base/result.ts';
import { deflate } from '../compression/deflate.ts';

/** A sealed value is the id of its key, the nonce, the authentication tag and the ciphertext. These are their ends. */
const ends = { id: 4, nonce: 16, tag: 32 } as const;

/** How long keys are used before their source is read again. */
const maxAgeMs = 10_000;

/** There is no key to seal with. The message says what to do. */
export class SealKeyUnavailable extends Error {}

/** What a value is sealed for. */
export interface SealTarget {
  readonly namespace: string;
  readonly name: string;
  readonly part: 'spec' | 'status';
}

/** The key for sealing, and then earlier ones. */
export type Keys = readonly [Buffer, ...Buffer[]];

/**
 * Reads the keys. `held` are those of the previous read. Throws `SealKeyUnavailable` if there is none, and any other
 * error if that is unknown.
 */
export type KeySource = (held: Keys | undefined) => Promise<Keys>;

export class SealKeys {
  readonly #source: KeySource;
  readonly #nowMs: () => number;
  readonly #newNonce: (bytes: number) => Buffer;
  /** Every key that this process has read, by id. One that was replaced in the source still opens its values. */
  readonly #known = new Map<string, Buffer>();
  #held: Keys | undefined;
  #whyMissing: string | undefined;
  #reading: { readonly key: Promise<Buffer>; readonly atMs: number } | undefined;

  /** Only the simulation, which must be deterministic, passes `newNonce`. */
  constructor(source: KeySource, nowMs: () => number, newNonce: (bytes: number) => Buffer = randomBytes) {
    this.#source = source;
    this.#nowMs = nowMs;
    this.#newNonce = newNonce;
  }

  /** Why the latest read found no key. Undefined if it found one, or if that is unknown. */
  get whyMissing(): string | undefined {
    return this.#whyMissing;
  }

  /** Reads the source now. Whoever needs a key next gets the error. */
  async reload(): Promise<void> {
    this.#reading = undefined;
    await this.load().catch(() => undefined);
  }

  /** Resolves to the key for sealing. Throws what the source throws. */
  load(): Promise<Buffer> {
    const atMs = this.#nowMs();
    if (this.#reading === undefined || Math.abs(atMs - this.#reading.atMs) > maxAgeMs)
      this.#reading = { key: this.#read(), atMs };
    return this.#reading.key;
  }

  /** Throws what the source throws. */
  async seal(text: string, target: SealTarget): Promise<string> {
    const key = await this.load();
    const nonce = this.#newNonce(ends.nonce - ends.id);
    const cipher = createCipheriv('aes-256-gcm', keyFor(key, target), nonce);
    const ciphertext = Buffer.concat([cipher.update(deflate(text)), cipher.final()]);
    return Buffer.concat([idOf(key), nonce, cipher.getAuthTag(), ciphertext]).toString('base64');
  }

  /** `Rejected`: the value was changed, or sealed for another target. Throws if the source cannot be reached. */
  async open(sealed: string, target: SealTarget): Promise<Result<string, 'KeyMissing' | 'Rejected'>> {
    const bytes = Buffer.from(sealed, 'base64');
    if (bytes.length <= ends.tag) return fail('Rejected');
    const key = await this.#find(bytes.toString('hex', 0, ends.id));
    if (key === undefined) return fail('KeyMissing');
    const decipher = createDecipheriv('aes-256-gcm', keyFor(key, target), bytes.subarray(ends.id, ends.nonce));
    decipher.setAuthTag(bytes.subarray(ends.nonce, ends.tag));
    try {
      const packed = Buffer.concat([decipher.update(bytes.subarray(ends.tag)), decipher.final()]);
      return ok(inflateRawSync(packed).toString());
    } catch {
      return fail('Rejected');
    }
  }

  async #find(id: string): Promise<Buffer | undefined> {
    try {
      if (!this.#known.has(id)) await this.load();
    } catch (error) {
      if (!(error instanceof SealKeyUnavailable)) throw error;
    }
    return this.#known.get(id);
  }

  async #read(): Promise<Buffer> {
    try {
      const keys = await this.#source(this.#held);
      for (const key of keys) this.#known.set(idOf(key).toString('hex'), key);
      this.#held = keys;
      this.#whyMissing = undefined;
      return keys[0];
    } catch (error) {
      if (error instanceof SealKeyUnavailable) this.#whyMissing = error.message;
      else if (this.#held === undefined) this.#reading = undefined;
      else return this.#held[0];
      throw error;
    }
  }
}

export function idOf(key: Buffer): Buffer {
  return createHmac('sha256', key).update('seal key id').digest().subarray(0, ends.id);
}

function keyFor(key: Buffer, { namespace, name, part }: SealTarget): Buffer {
  return createHmac('sha256', key).update(`seal ${namespace}/${name} ${part}`).digest();
}
