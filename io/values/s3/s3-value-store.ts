// The `ValueStore` on S3 and compatible object stores: a minimal client that writes, reads and deletes task results
// that are too large for Redis. Each run has a folder, and objects are named by their SHA-256.
import { createHash } from 'node:crypto';
import { Agent as HttpAgent } from 'node:http';
import { Agent as HttpsAgent } from 'node:https';
import { isIP } from 'node:net';
import { AwsV4Signer } from 'aws4fetch';
import { chunksOf } from '#core/base/chunks.ts';
import { defined } from '#core/base/defined.ts';
import { limits } from '#core/base/limits.ts';
import { byteRangeLimits } from '#core/celery/values/streamed-arguments.ts';
import { isSpecialAddress } from '#core/connection/special-address.ts';
import type { ObjectStoreAccount, ObjectStoreAddress } from '#core/connection/value-address.ts';
import { classifyStoreError } from '#core/connection/value-store-errors.ts';
import { AddressNotAllowed, lookupOption, type AddressGuard } from '../../redis/guarded-connector.ts';
import { describeConnectFailure } from '../../server-failure.ts';
import { trustedCaOptions } from '../../trusted-cas.ts';
import { pathOf, ValueStoreFailure, type ValueLocation, type ValueStore } from '../value-store.ts';
import { IDLE_TIMEOUT_MS, readRange, sendRequest, type S3Response, type SignedRequest } from './s3-request.ts';
import { TemporaryCredentials, type S3Credentials } from './temporary-credentials.ts';

/** The most keys that S3 lists in one response. */
const LIST_PAGE_SIZE = 1_000;
/** A long list has an object for each member, and deleting them sequentially would take hours. */
const DELETE_CONCURRENCY = 16;
const THROTTLED_STATUSES: readonly number[] = [429, 503];
const emptyDigest = createHash('sha256').digest('hex');

export interface S3ValueStoreOptions {
  readonly address: ObjectStoreAddress;
  /** PEM of a CA to trust in addition to the public ones. */
  readonly ca?: string | undefined;
  readonly guard?: AddressGuard;
  /** Returns the current credentials, if they may have changed since the address was read. */
  readonly accountNow?: () => ObjectStoreAccount | undefined;
  /** Supplies credentials for an address with `isByIdentity`. Default: this pod has no identity. */
  readonly identity?: Pick<TemporaryCredentials, 'now'>;
}

interface Page {
  /** The names of objects, with the prefix of the store. */
  readonly names: readonly string[];
  /** The continuation token. Undefined for the last page. */
  readonly next: string | undefined;
}

interface S3Request {
  readonly method: 'GET' | 'HEAD' | 'PUT' | 'DELETE';
  /** Each part is percent-encoded. */
  readonly path: string;
  readonly query?: Readonly<Record<string, string>>;
  readonly body?: Buffer;
  /** The SHA-256 of the body, in hexadecimal digits. */
  readonly bodyDigest?: string;
}

/** Stores large values in one bucket. */
export class S3ValueStore implements ValueStore {
  readonly url: string;
  readonly #options: S3ValueStoreOptions;
  readonly #agent: HttpAgent;
  #rangesInProgress = 0;

  constructor(options: S3ValueStoreOptions) {
    const { address, ca, guard } = options;
    this.url = address.url;
    this.#options = options;
    const settings = {
      keepAlive: true,
      timeout: IDLE_TIMEOUT_MS,
      ...lookupOption(address, guard),
    };
    this.#agent = address.tls ? new HttpsAgent({ ...settings, ...trustedCaOptions(ca) }) : new HttpAgent(settings);
  }

  /**
   * Cloud Storage and R2 allow one write a second to a name. A name is its content's digest, so a throttled write
   * succeeds if the object exists.
   */
  async put(location: ValueLocation, content: Buffer): Promise<void> {
    const path = this.#pathOf(pathOf(location));
    const response = await this.#request({ method: 'PUT', path, body: content, bodyDigest: location.digest });
    if (response.status === 200) return;
    if (!THROTTLED_STATUSES.includes(response.status) || !(await this.#exists(path))) throw this.#errorOf(response);
  }

  /** Also false if the request fails. */
  async #exists(path: string): Promise<boolean> {
    const response = await this.#request({ method: 'HEAD', path }).catch(() => undefined);
    return response?.status === 200;
  }

  async get(location: ValueLocation, bytes = 0): Promise<Buffer | undefined> {
    const response = await this.#request(
      { method: 'GET', path: this.#pathOf(pathOf(location)) },
      async (request) => (await this.#readInRanges(request, bytes)) ?? sendRequest(request),
    );
    if (response.status === 200) return response.body;
    if (response.status === 404 && codeOf(response) === 'NoSuchKey') return undefined;
    throw this.#errorOf(response);
  }

  /**
   * S3 limits the bandwidth of each request, so a large object is read in parallel byte ranges. Undefined if one request
   * must read it instead: it is small, or a range has failed, as when a proxy ignores `Range` or limits connections.
   */
  async #readInRanges(request: SignedRequest, bytes: number): Promise<S3Response | undefined> {
    const { minBytes, perValue, perProcess } = byteRangeLimits;
    const count = Math.min(Math.floor(bytes / minBytes), perValue, perProcess - this.#rangesInProgress);
    if (!(count > 1 && bytes <= limits.largeValueBytes)) return undefined;
    const body = Buffer.allocUnsafeSlow(bytes);
    const startOf = (nth: number): number => Math.floor((body.length * nth) / count);
    this.#rangesInProgress += count;
    const reads = Array.from({ length: count }, (_, nth) => readRange(request, body, startOf(nth), startOf(nth + 1)));
    const outcomes = await Promise.allSettled(reads);
    this.#rangesInProgress -= count;
    // Another request to an unreachable store would double the wait.
    if (outcomes.every(({ status }) => status === 'rejected')) await reads[0];
    return outcomes.every((each) => each.status === 'fulfilled' && each.value) ? { status: 200, body } : undefined;
  }

  /** Uses only the permission to list, which may be all that the operator has. */
  async has(location: ValueLocation): Promise<boolean> {
    const { names, next } = await this.#list(pathOf(location), undefined);
    return names.length > 0 || next !== undefined;
  }

  async removeRun(run: string): Promise<void> {
    let page: Page | undefined;
    do {
      page = await this.#list(`${run}/`, page?.next);
      const { names } = page;
      for (const part of chunksOf(names, DELETE_CONCURRENCY)) await Promise.all(part.map((name) => this.#remove(name)));
    } while (page.next !== undefined);
  }

  async #remove(name: string): Promise<void> {
    const response = await this.#request({ method: 'DELETE', path: this.#pathOf(name, '') });
    if (response.status >= 300 && response.status !== 404) throw this.#errorOf(response);
  }

  /** A page may be short, or even empty, and still not be the last one. */
  async #list(start: string, after: string | undefined): Promise<Page> {
    const { bucket, prefix } = this.#options.address;
    const query = {
      'list-type': '2',
      'max-keys': String(LIST_PAGE_SIZE),
      prefix: joined(prefix, start),
      ...(after === undefined ? {} : { 'continuation-token': after }),
    };
    const response = await this.#request({ method: 'GET', path: `/${bucket}`, query });
    if (response.status !== 200) throw this.#errorOf(response);
    const text = response.body.toString('utf8');
    // Names and tokens have only characters that XML does not escape.
    const names = [...text.matchAll(/<Key>([^<&]*)<\/Key>/g)].map((found) => found[1] ?? '');
    const next = /<NextContinuationToken>([^<]+)</.exec(text)?.[1];
    return { names, next: text.includes('<IsTruncated>true<') && next !== after ? next : undefined };
  }

  #pathOf(name: string, prefix = this.#options.address.prefix): string {
    return `/${this.#options.address.bucket}/${joined(prefix, name).split('/').map(encodeURIComponent).join('/')}`;
  }

  async #request(request: S3Request, send = sendRequest): Promise<S3Response> {
    const credentials = await this.#credentials();
    try {
      return await send(await this.#sign(request, credentials));
    } catch (error) {
      throw new ValueStoreFailure(describeConnectFailure(this.#options.address, error, describeServer), {
        cause: error,
      });
    }
  }

  async #credentials(): Promise<S3Credentials> {
    const { address, accountNow, identity = new TemporaryCredentials(undefined) } = this.#options;
    return accountNow?.() ?? (address.isByIdentity === true ? identity.now() : address);
  }

  async #sign(
    { method, path, query = {}, body, bodyDigest = emptyDigest }: S3Request,
    credentials: S3Credentials,
  ): Promise<SignedRequest> {
    const { address, guard } = this.#options;
    if (address.isGuarded) refuseSpecialAddress(address.host, guard);
    const { accessKey: accessKeyId, secretKey: secretAccessKey, sessionToken } = credentials;
    const url = urlOf(address, path, query);
    const headers = { 'x-amz-content-sha256': bodyDigest };
    const account = {
      service: 's3',
      region: address.region,
      accessKeyId,
      secretAccessKey,
      ...defined({ sessionToken }),
    };
    const signed = await new AwsV4Signer({ method, url: url.href, headers, ...account }).sign();
    const length = { 'content-length': String(body?.length ?? 0) };
    const settings = { method, agent: this.#agent };
    return { url, settings, headers: { ...Object.fromEntries(signed.headers), ...length }, body };
  }

  #errorOf(response: S3Response): ValueStoreFailure {
    const code = codeOf(response);
    const { wayOut, isRefusal } = classifyStoreError(response.status, code);
    const detail = code ?? `HTTP status ${response.status}`;
    return new ValueStoreFailure(`${describeServer(this.#options.address)} responded with ${detail}: ${wayOut}`, {
      isRefusal,
    });
  }
}

/** An IP address needs no DNS lookup, where the guard normally checks it, so it is checked here. */
function refuseSpecialAddress(host: string, { isRefused = isSpecialAddress }: AddressGuard = {}): void {
  if (isIP(host) !== 0 && isRefused(host)) throw new AddressNotAllowed(`${host} resolves to ${host}`);
}

function urlOf({ tls, host, port }: ObjectStoreAddress, path: string, query: Readonly<Record<string, string>>): URL {
  const url = new URL(`${tls ? 'https' : 'http'}://${isIP(host) === 6 ? `[${host}]` : host}:${port}${path}`);
  for (const [name, value] of Object.entries(query)) url.searchParams.set(name, value);
  return url;
}

function codeOf({ body }: S3Response): string | undefined {
  return /<Code>([\w.]{1,64})<\/Code>/.exec(body.toString('utf8', 0, 4_096))?.[1];
}

function joined(prefix: string, name: string): string {
  return prefix === '' ? name : `${prefix}/${name}`;
}

function describeServer({ host, port }: Pick<ObjectStoreAddress, 'host' | 'port'>): string {
  return `the value store at ${host}:${port}`;
}
