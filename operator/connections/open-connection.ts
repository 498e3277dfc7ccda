// Opens the broker and the result backend that a connection Secret names. `ConnectionSupervisor` calls this for every
// attempt to connect.
import { hash } from 'node:crypto';
import type { Redis } from 'ioredis';
import { limits } from '#core/base/limits.ts';
import { fail, ok, type Result } from '#core/base/result.ts';
import type { AmqpAddress } from '#core/connection/amqp-address.ts';
import { formatRedisServer, type RedisAddress } from '#core/connection/redis-address.ts';
import { RedisLocation } from '#core/connection/redis-location.ts';
import type { KeyLocation } from '#core/resources/task-queue/queue-claim.ts';
import { openOperatorBroker } from '#io/brokers/open.ts';
import { coalesceWrites } from '#io/redis/coalesce-writes.ts';
import { connectRedis } from '#io/redis/connect-redis.ts';
import { probeServer, type RedisServer } from '#io/redis/probe-server.ts';
import { describeRedisFailure } from '#io/redis/redis-failure.ts';
import { resolveHost } from '#io/resolve-host.ts';
import { ConnectionClaims, claimRedisLocation, type ClaimRules, type MaySharePredicate } from './connection-claims.ts';
import { ConnectionEvictions } from './connection-evictions.ts';
import type { ConnectionFailure, ConnectionRef, OpenConnection } from './connection-state.ts';
import { recordsRoleOf, toConnectionFailure } from './to-connection-failure.ts';
import { openSubscriber } from './open-subscriber.ts';
import { RedisQueueClaims } from './queue-claims.ts';
import { RecordedClaims } from './recorded-claims.ts';
import type { ConnectionSecretSettings } from './secret-reader.ts';

/** One side of a connection, the broker or the results: its Redis address and key prefix. */
interface Side {
  readonly role: 'broker' | 'results';
  readonly address: RedisAddress;
  readonly prefix: string;
  /** The prefix that TaskQueues record, if that is another. */
  readonly recordedPrefix?: string;
  readonly ca?: string;
}

interface OpenSide extends Side {
  readonly redis: Redis;
  readonly server: RedisServer;
  readonly recorded: KeyLocation;
}

/** A server that is silent for this long while a command waits is considered lost. */
const commandTimeoutMs = 10_000;

/**
 * Connects to broker and results, identifies their servers, and claims their databases for the namespace. A failure is
 * returned as a value, and leaves no connection open.
 */
export async function openConnection(
  ref: ConnectionRef,
  { settings, cluster, ...ofSecret }: ConnectionSecretSettings,
  mayShare: MaySharePredicate,
  ofCluster?: Omit<ClaimRules, 'mayShare'>,
): Promise<Result<OpenConnection, ConnectionFailure>> {
  const rules = { mayShare, isGone: () => Promise.resolve(false), recorded: new RecordedClaims(ref), ...ofCluster };
  const ca = settings.ca === undefined ? {} : { ca: settings.ca };
  const { operatorBroker, operatorResults, keyPrefix, resultKeyPrefix } = settings;
  // The prefix of RabbitMQ's in-flight record lies within that of the results, and may contain a part of a password.
  const recordedPrefix = settings.amqp === undefined ? keyPrefix : resultKeyPrefix;
  const records = { role: recordsRoleOf(settings), address: operatorBroker, prefix: keyPrefix, recordedPrefix, ...ca };
  const broker = await openSide(ref, records, rules);
  if (!broker.ok) return broker;
  const side: Side = { role: 'results', address: operatorResults, prefix: resultKeyPrefix, ...ca };
  const results = await openResults(ref, side, { broker: broker.value, rules });
  if (!results.ok) {
    broker.value.redis.disconnect();
    return results;
  }
  const opened = await openOperatorBroker(settings, {
    client: broker.value.redis,
    runId: broker.value.server.runId,
    db: operatorBroker.db,
    prefix: keyPrefix,
    priorityLists: settings.priorityLists,
    openSubscriber: () => openSubscriber(ref, settings, operatorBroker),
    cluster,
  });
  if (!opened.ok) {
    broker.value.redis.disconnect();
    results.value.redis.disconnect();
    return fail(toConnectionFailure('broker', opened.error));
  }
  coalesceWrites(results.value.redis);
  const sides = [broker.value, results.value];
  return ok({
    ref,
    settings,
    ...ofSecret,
    namespaceUid: cluster,
    virtualHost: settings.amqp && (await virtualHostOf(ref, settings.amqp)),
    claims: new ConnectionClaims(sides, { namespace: ref.namespace, uid: cluster ?? '' }),
    queueClaims: settings.amqp === undefined ? await openQueueClaims(ref, broker.value, rules) : undefined,
    evictions: new ConnectionEvictions(sides),
    ...opened.value,
    brokerClient: broker.value.redis,
    results: results.value.redis,
    resultsRunId: results.value.server.runId,
  });
}

async function openQueueClaims(ref: ConnectionRef, broker: OpenSide, rules: ClaimRules): Promise<RedisQueueClaims> {
  const claims = new RedisQueueClaims(ref.namespace, broker, rules);
  // The supervisor notices a broken connection, and repeats the review.
  await claims.review().catch(() => false);
  return claims;
}

async function openResults(
  ref: ConnectionRef,
  side: Side,
  { broker, rules }: { broker: OpenSide; rules: ClaimRules },
): Promise<Result<OpenSide, ConnectionFailure>> {
  if (!RedisLocation.ofAddress(side.address).sharesDatabaseWith(RedisLocation.ofAddress(broker.address)))
    return openSide(ref, side, rules);
  const location = { ...broker, ...side, recorded: { ...broker.recorded, prefix: side.prefix } };
  const conflict = side.prefix === broker.prefix ? undefined : await claimRedisLocation(ref.namespace, location, rules);
  return conflict === undefined ? ok(location) : fail(conflict);
}

async function openSide(
  ref: ConnectionRef,
  side: Side,
  rules: ClaimRules,
): Promise<Result<OpenSide, ConnectionFailure>> {
  let redis: Redis | undefined;
  try {
    redis = await connectRedis({
      address: side.address,
      name: `arpeggio-operator-${side.role}`,
      commandTimeoutMs,
      maxReplyBytes: limits.replyBytes,
      ...(side.ca === undefined ? {} : { ca: side.ca }),
    });
    const server = await probeServer(redis, side);
    const opened = { ...side, redis, server, recorded: await keyLocationOf(ref, side, server) };
    const conflict = await claimRedisLocation(ref.namespace, opened, rules);
    if (conflict === undefined) return ok(opened);
    redis.disconnect();
    return fail(conflict);
  } catch (error) {
    redis?.disconnect();
    return fail(toConnectionFailure(side.role, describeRedisFailure(side.address, error)));
  }
}

/** Names a server so that other namespaces recognize it. The host as written, such as `redis`, may mean another there. */
async function keyLocationOf({ namespace }: ConnectionRef, side: Side, { info }: RedisServer): Promise<KeyLocation> {
  const { address, prefix, recordedPrefix = prefix } = side;
  const host = await fullNameOf(address.sentinels?.hosts[0] ?? address, namespace);
  // A proxy may report a placeholder, which would make different servers look like one.
  const [id = ''] = /^(?!0+$)[0-9a-f]{40}$/.exec(info.get('run_id') ?? '') ?? [];
  return { server: formatRedisServer({ ...address, host }), id, db: address.db, prefix: recordedPrefix };
}

async function virtualHostOf({ namespace }: ConnectionRef, address: AmqpAddress): Promise<string> {
  const name = `${await fullNameOf(address, namespace)}:${address.port}/${address.vhost}`;
  // The address may contain a part of a password (`isAmbiguousUrl`).
  return hash('sha256', name).slice(0, 16);
}

async function fullNameOf({ host, search }: Pick<RedisAddress, 'host' | 'search'>, namespace: string): Promise<string> {
  if (search === undefined) return host;
  // A connection also works while the name of its first Sentinel does not resolve.
  const found = await resolveHost(host, search).catch(() => undefined);
  return found === undefined || found.addresses.length === 0 ? `${namespace}/${host}` : found.name;
}
