import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { limits } from '#core/base/limits.ts';
import { largeListsTask, referenceArgumentsHeader, largeValuesTask, markKey } from '#core/celery/large-value.ts';
import { mergedHeader, uniqueHeader } from '#core/celery/merged-call.ts';
import {
  CANCELLED_LEASE_MS,
  REPLACEMENT_LEASE_MS,
  replacedCallsHeader,
  PRIMARY_POLL_MS,
} from '#core/celery/running-primary.ts';
import { unstartedHeader, yieldedHeader } from '#core/celery/redelivery.ts';
import { stepIdHeader } from '#core/celery/step-id-header.ts';
import { deathsHeader, keyHeader } from '#core/celery/task-message.ts';
import { markLength } from '#core/queue-contents/entry-name.ts';
import { logLimits } from '#core/logs/stored-log.ts';
import { ignoredHeaders, protocolHeaders } from '#core/traffic/ignored-headers.ts';
import { CATCH_UP_MS } from '#core/traffic/traffic-rules.ts';
import {
  MAX_WAKE_LIST_LENGTH, WAKE_LIST_TTL_SECONDS, ORPHANED_SECONDS,
  BrokerKeys,
  MARKED_SECONDS,
  MAX_REVOKE_AGE_MS,
  MESSAGE_BATCH_SIZE,
  REVOKED_MS,
} from '#io/brokers/broker-keys.ts';
import { HEAD_BYTES, TAIL_BYTES, WHOLE_BYTES } from '#io/brokers/redis/list-contents.ts';
import { ADMISSION_SHARE } from '#io/redis/full-redis.ts';
import { endedRunTtlSeconds, droppedRunSeconds, RunKeys, tombstoneSeconds } from '#io/runs/run-keys.ts';
import { ROOT } from '../command.ts';

export const luaScriptsPath = 'io/brokers/lua-scripts.ts';

/** The scripts that both runtimes call. `requeue` is `requeueLua` in TypeScript and `REQUEUE_LUA` in Python. */
const shared: Readonly<Record<string, string>> = {
  takeFromRabbit: 'io/brokers/rabbitmq/in-flight/claim.lua',
  finishOnRabbit: 'io/brokers/rabbitmq/in-flight/finish.lua',
  keepOnRabbit: 'io/brokers/rabbitmq/in-flight/restore-record.lua',
  parkFromRabbit: 'io/brokers/rabbitmq/in-flight/park.lua',
  takeFromRedis: 'io/brokers/redis/in-flight/claim.lua',
  listTags: 'io/brokers/redis/in-flight/list-tags.lua',
  requeue: 'io/brokers/redis/in-flight/requeue.lua',
  endUnique: 'io/brokers/keyed-queues/end-unique.lua',
  pollPrimary: 'io/brokers/keyed-queues/poll-primary.lua',
  revokeUnique: 'io/brokers/keyed-queues/revoke-unique.lua',
  countJoined: 'io/values/redis/count-joined.lua',
  writeLogs: 'io/logs/write-logs.lua',
  claimSteps: 'io/sent-canvases/redis/claim.lua',
  runCommands: 'io/redis/run-commands.lua',
};

/** The scripts that the clients of both runtimes call. */
const ofClients: Readonly<Record<string, string>> = {
  addRecords: 'io/sent-canvases/redis/add.lua',
  removeRecords: 'io/sent-canvases/redis/remove.lua',
};

/** What only TypeScript needs. */
const ofTypeScript: Readonly<Record<string, string>> = {
  readDepths: 'io/brokers/redis/depths/read-depths.lua',
  searchList: 'io/brokers/redis/search-list.lua',
  searchQueue: 'io/brokers/redis/waiting/search-queue.lua',
  searchSchedule: 'io/brokers/redis/waiting/search-schedule.lua',
  searchParked: 'io/brokers/keyed-queues/search-parked.lua',
  purgeParked: 'io/brokers/keyed-queues/purge-parked.lua',
  countParked: 'io/brokers/keyed-queues/count-parked.lua',
  countKeys: 'io/brokers/keyed-queues/count-keys.lua',
  findCycles: 'io/brokers/keyed-queues/find-cycles.lua',
  scheduleFunctions: 'io/brokers/redis/schedule-functions.lua',
  markRevoked: 'io/brokers/revokes/mark-revoked.lua',
  revokeParked: 'io/brokers/revokes/revoke-parked.lua',
  discards: 'io/brokers/revokes/discards.lua',
  expireRevokes: 'io/brokers/revokes/expire-revokes.lua',
  maintainKeyQueues: 'io/brokers/keyed-queues/maintain-key-queues.lua',
  parkedById: 'io/brokers/keyed-queues/parked-by-id.lua',
  unpark: 'io/brokers/rabbitmq/parking/unpark.lua',
  wakeWorker: 'io/brokers/redis/wake-worker.lua',
  boundedWrites: 'io/redis/bounded-writes.lua',
  reserve: 'io/redis/reserve.lua',
  writeCanvasRuns: 'io/canvas-runs/redis/write.lua',
  readRecords: 'io/sent-canvases/redis/read.lua',
  pollRecords: 'io/sent-canvases/redis/poll.lua',
  freezeRecord: 'io/sent-canvases/redis/freeze.lua',
  deferRecord: 'io/sent-canvases/redis/defer.lua',
  finishRecords: 'io/sent-canvases/redis/finish.lua',
  requestOfRecord: 'io/sent-canvases/redis/request.lua',
  trimCanvasRuns: 'io/canvas-runs/redis/trim.lua',
  requestCanvasRunChange: 'io/canvas-runs/redis/submit-request.lua',
  readCanvasRuns: 'io/canvas-runs/redis/read.lua',
  replaceCopies: 'io/runs/redis/retention/replace-copies.lua',
  releaseReferences: 'io/runs/redis/retention/release-references.lua',
  readRunTexts: 'io/runs/redis/retention/read-texts.lua',
  finishCompaction: 'io/runs/redis/retention/finish-compaction.lua',
  deleteRunResults: 'io/runs/redis/retention/delete-results.lua',
  deleteRun: 'io/runs/redis/retention/delete-run.lua',
  timesToLive: 'io/runs/redis/retention/times-to-live.lua',
  expireQueues: 'io/brokers/redis/expire-queues.lua',
  trimLogs: 'io/logs/trim-logs.lua',
  addPastRuns: 'io/history/redis/add-past-runs.lua',
  sendFromClient: 'io/brokers/redis/send-from-client.lua',
};

/** What only the launcher needs. */
const ofLauncher: Readonly<Record<string, string>> = {
  recordOnRabbit: 'io/brokers/rabbitmq/in-flight/record-batch.lua',
  storeIfFree: 'io/results/redis/store-if-free.lua',
  storeIfUnchanged: 'io/results/redis/store-if-unchanged.lua',
};

/** What only `arpeggio_celery` needs. */
const ofPackage: Readonly<Record<string, string>> = {
  addAndPush: 'io/sent-canvases/redis/add-and-push.lua',
};

const keys = new BrokerKeys('');

/** A script may use these names: their values are put in. */
const constants: Readonly<Record<string, number | string>> = {
  PROTOCOL_HEADERS: protocolHeaders.join(' '),
  IGNORED_HEADERS: ignoredHeaders.join(' '),
  ...{ MAX_WAKE_LIST_LENGTH, CATCH_UP_MS, HEAD_BYTES, TAIL_BYTES, WHOLE_BYTES, MARK_LENGTH: markLength },
  ...{ FETCHED_BYTES: limits.fetchedBytes, DROPS_KEY: keys.drops, KEY_HEADER: keyHeader },
  ...{ GIVEN_VALUES_TASK: largeValuesTask, GIVEN_LISTS_TASK: largeListsTask, GIVEN_VALUES_HEADER: referenceArgumentsHeader },
  ...{ MESSAGES_A_CALL: MESSAGE_BATCH_SIZE, REVOKED_MS, SCHEDULE_KEY: keys.schedule, MARKED_KEY: keys.marked, RULES_KEY: keys.traffic },
  ...{ LINES_KEY: keys.keyQueues('').slice(0, -1), LINED_QUEUES_KEY: keys.keyedQueues, EARLY_TAGS_KEY: keys.earlyTags('') },
  ...{ WAKE_LIST_KEY: keys.wakeList(''), MARK_KEY: markKey, STEP_ID_HEADER: stepIdHeader },
  ...{ YIELDED_HEADER: yieldedHeader, UNBEGUN_HEADER: unstartedHeader, DEATHS_HEADER: deathsHeader },
  ...{ PARKED_KEY: keys.parked(''), PARKED_QUEUES_KEY: keys.parkedQueues, UNPARKED_KEY: keys.unparked('') },
  ...{ WISHES_KEY: keys.queueDeclarations, UNIQUE_HEADER: uniqueHeader, MERGED_HEADER: mergedHeader },
  WAKE_LIST_TTL_SECONDS,
  ORPHANED_SECONDS,
  MARKED_SECONDS,
  MAX_REVOKE_AGE_MS,
  BATCHING_KEY: keys.batching(''),
  LAST_COPY_KEY: keys.lastCopy,
  REVOKED_KEY: keys.revoked,
  REVOKE_CUTOFFS_KEY: keys.revokeCutoffs,
  REVOKE_MARKS_KEY: keys.revokeMarks(''),
  DISCARDED_KEY: keys.discarded(''),
  ...{ LOG_NAMESPACE_BYTES: logLimits.namespaceBytes, LOG_AGE_MS: logLimits.ageMs },
  REPLACED_CALLS_HEADER: replacedCallsHeader,
  REPLACEMENT_LEASE_MS,
  CANCELLED_LEASE_MS,
  PRIMARY_POLL_MS,
  CANVAS_RECORD_KEY: new RunKeys('').record(''),
  RECORD_SECONDS: endedRunTtlSeconds,
  TOMBSTONE_SECONDS: tombstoneSeconds,
  ADMISSION_SHARE,
  DROPPED_RUN_SECONDS: droppedRunSeconds,
  MAX_RECORD_BYTES: limits.liveSmallBytes,
};

/** The text that Redis gets. A line `--include PATH` stands for that file. Comments would only make each pod larger. */
function scriptIn(path: string): string {
  const lines = readFileSync(path, 'utf8')
    .split('\n')
    .flatMap((line) => {
      const included = /^--include (.+)$/.exec(line)?.[1];
      if (included !== undefined) return [scriptIn(join(dirname(path), included)).trim()];
      return /^\s*(?:--|$)/.test(line) ? [] : [line];
    });
  return `\n${lines.join('\n')}\n`.replaceAll(/\b[A-Z_]{4,}\b/g, (name) => String(constants[name] ?? name));
}

/** The scripts as a module, because a bundle has no files beside it. */
export function buildLuaScripts(): string {
  const exports = Object.entries({ ...shared, ...ofClients, ...ofTypeScript }).map(([name, path]) => {
    return `/** ${path} */\nexport const ${name}Lua: string =\n  ${JSON.stringify(scriptIn(join(ROOT, path)))};\n`;
  });
  return ['// Made by npm run generate from the files that it names; do not edit.\n', ...exports].join('\n');
}

/** The scripts for the launcher, by their names in Python. */
export function luaOfLauncher(): Readonly<Record<string, string>> {
  return byPythonNames({ ...shared, ...ofLauncher });
}

/** The scripts for `arpeggio_celery`, by their names in Python. */
export function luaOfPackage(): Readonly<Record<string, string>> {
  return byPythonNames({ ...ofClients, ...ofPackage });
}

function byPythonNames(paths: Readonly<Record<string, string>>): Readonly<Record<string, string>> {
  const entries = Object.entries(paths).map(([name, path]) => [
    `${name.replaceAll(/[A-Z]/g, '_$&').toUpperCase()}_LUA`,
    scriptIn(join(ROOT, path)),
  ]);
  return Object.fromEntries(entries) as Record<string, string>;
}

/** The part that several scripts of the launcher include. */
export function openLinesLua(): string {
  return scriptIn(join(ROOT, 'io/brokers/keyed-queues/open-key-queues.lua'));
}
