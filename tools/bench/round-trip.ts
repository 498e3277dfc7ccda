// Implements `npm run bench -- --round-trip`: puts a proxy that delays the traffic in front of each Redis and RabbitMQ,
// and measures the round trip that results.
import { Redis } from 'ioredis';
import { withPort } from '../../test/support/connection.ts';
import { startLocalRedis } from '../../test/support/redis/server-process.ts';
import type { BenchOptions } from './bench-options.ts';
import { startGoServer } from './go-server.ts';
import { percentile } from './percentile.ts';

const PINGS = 200;

type Delay = Pick<BenchOptions, 'roundTripMs'>;

/** A server as its clients reach it. */
export interface Endpoint {
  readonly url: string;
  stop(): Promise<void>;
}

export interface RoundTrip {
  readonly addedMs: number;
  readonly medianMs: number;
  readonly p99Ms: number;
}

/** Starts a proxy for the server at this loopback URL. Without `--round-trip`, the URL stays as it is. */
export async function startDelayProxy({ roundTripMs }: Delay, url: string): Promise<Endpoint> {
  if (roundTripMs === undefined) return { url, stop: () => Promise.resolve() };
  const args = ['-port', new URL(url).port, '-delay', `${roundTripMs.toFixed(3)}ms`];
  const { port, stop } = await startGoServer('delay-proxy', args);
  return { url: withPort(url, port), stop };
}

/** Starts a Redis that is as far away as `--round-trip` says. */
export async function startBenchRedis(options: Delay): Promise<Endpoint> {
  const redis = await startLocalRedis();
  try {
    const proxy = await startDelayProxy(options, redis.url);
    return { url: proxy.url, stop: () => proxy.stop().then(() => redis.stop()) };
  } catch (error) {
    await redis.stop();
    throw error;
  }
}

/** Times `PING`s to an idle Redis behind the proxy, one after the other. */
export async function measureRoundTrip({ roundTripMs }: Delay): Promise<RoundTrip | undefined> {
  if (roundTripMs === undefined) return undefined;
  const server = await startBenchRedis({ roundTripMs });
  const redis = new Redis(server.url);
  try {
    await redis.ping();
    const samples: number[] = [];
    while (samples.length < PINGS) {
      const startedMs = performance.now();
      await redis.ping();
      samples.push(performance.now() - startedMs);
    }
    return { addedMs: roundTripMs, medianMs: percentile(samples, 0.5), p99Ms: percentile(samples, 0.99) };
  } finally {
    redis.disconnect();
    await server.stop();
  }
}

export function describeRoundTrip({ addedMs, medianMs, p99Ms }: RoundTrip): string {
  return `Round trip to Redis and RabbitMQ: ${addedMs} ms added; a PING took ${medianMs.toFixed(2)} ms (p99 ${p99Ms.toFixed(2)} ms)`;
}
