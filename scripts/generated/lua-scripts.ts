import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { limits } from '#core/base/limits.ts';
import { givenListsTask, givenValuesHeader, givenValuesTask, markKey } from '#core/celery/large-value.ts';
import { mergedHeader, uniqueHeader } from '#core/celery/merged-call.ts';
import {
  CANCELLED_LEASE_MS,
  REPLACEMENT_LEASE_MS,
  replacedCallsHeader,
  SURVIVOR_POLL_MS,
} from '#core/celery/running-survivor.ts';
import { unbegunHeader, yieldedHeader } from '#core/celery/redelivery.ts';
import { stepIdHeader } from '#core/celery/step-id-header.ts';
import { deathsHeader, keyHeader } from '#core/celery/task-message.ts';
import { markLength } from '#core/queue-contents/content-name.ts';
import { logLimits } from '#core/logs/kept-log.ts';
import { ignoredHeaders, protocolHeaders } from '#core/traffic/ignored-headers.ts';
import { CATCH_UP_MS } from '#core/traffic/traffic-rules.ts';
import {
  BELL_BYTES,
  BELL_SECONDS,
  ORPHANED_SECONDS,
  BrokerKeys,
  MARKED_SECONDS,
  MAX_REVOKE_AGE_MS,
  MESSAGES_A_CALL,
  REVOKED_MS,
} from '#io/brokers/broker-keys.ts';
import { HEAD_BYTES, TAIL_BYTES, WHOLE_BYTES } from '#io/brokers/redis/list-contents.ts';
import { ADMISSION_SHARE } from '#io/redis/full-redis.ts';
import { afterlifeSeconds, droppedRunSeconds, RunKeys, tombstoneSeconds } from '#io/runs/run-keys.ts';
import { ROOT } from '../command.ts';

export const luaScriptsPath = 'io/brokers/lua-scripts.ts';

/** The scripts that both runtimes call. `handBack` is `handBackLua` in TypeScript and `HAND_BACK_LUA` in Python. */
const shared: Readonly<Record<string, string>> = {
  takeFromRabbit: 'io/brokers/rabbitmq/held-messages/take.lua',
  finishOnRabbit: 'io/brokers/rabbitmq/held-messages/finish.lua',
  keepOnRabbit: 'io/brokers/rabbitmq/held-messages/keep.lua',
  parkFromRabbit: 'io/brokers/rabbitmq/held-messages/park.lua',
  takeFromRedis: 'io/brokers/redis/held-messages/take.lua',
  listTags: 'io/brokers/redis/held-messages/list-tags.lua',
  handBack: 'io/brokers/redis/held-messages/hand-back.lua',
  endUnique: 'io/brokers/key-lines/end-unique.lua',
  pollSurvivor: 'io/brokers/key-lines/poll-survivor.lua',
  revokeUnique: 'io/brokers/key-lines/revoke-unique.lua',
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
  searchParked: 'io/brokers/key-lines/search-parked.lua',
  purgeParked: 'io/brokers/key-lines/purge-parked.lua',
  countParked: 'io/brokers/key-lines/count-parked.lua',
  countKeys: 'io/brokers/key-lines/count-keys.lua',
  findCycles: 'io/brokers/key-lines/find-cycles.lua',
  scheduleFunctions: 'io/brokers/redis/schedule-functions.lua',
  markRevoked: 'io/brokers/revokes/mark-revoked.lua',
  revokeParked: 'io/brokers/revokes/revoke-parked.lua',
  discards: 'io/brokers/revokes/discards.lua',
  expireRevokes: 'io/brokers/revokes/expire-revokes.lua',
  tendLines: 'io/brokers/key-lines/tend-lines.lua',
  linesById: 'io/brokers/key-lines/by-id.lua',
  unpark: 'io/brokers/rabbitmq/parking/unpark.lua',
  ring: 'io/brokers/redis/ring.lua',
  boundedWrites: 'io/redis/bounded-writes.lua',
  reserve: 'io/redis/reserve.lua',
  writeObjectless: 'io/objectless/redis/write.lua',
  readRecords: 'io/sent-canvases/redis/read.lua',
  pollRecords: 'io/sent-canvases/redis/poll.lua',
  freezeRecord: 'io/sent-canvases/redis/freeze.lua',
  deferRecord: 'io/sent-canvases/redis/defer.lua',
  finishRecords: 'io/sent-canvases/redis/finish.lua',
  requestOfRecord: 'io/sent-canvases/redis/request.lua',
  trimObjectless: 'io/objectless/redis/trim.lua',
  askObjectless: 'io/objectless/redis/ask.lua',
  readObjectless: 'io/objectless/redis/read.lua',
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
  recordOnRabbit: 'io/brokers/rabbitmq/held-messages/record.lua',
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
  ...{ BELL_BYTES, CATCH_UP_MS, HEAD_BYTES, TAIL_BYTES, WHOLE_BYTES, MARK_LENGTH: markLength },
  ...{ FETCHED_BYTES: limits.fetchedBytes, DROPS_KEY: keys.drops, KEY_HEADER: keyHeader },
  ...{ GIVEN_VALUES_TASK: givenValuesTask, GIVEN_LISTS_TASK: givenListsTask, GIVEN_VALUES_HEADER: givenValuesHeader },
  ...{ MESSAGES_A_CALL, REVOKED_MS, SCHEDULE_KEY: keys.schedule, MARKED_KEY: keys.marked, RULES_KEY: keys.traffic },
  ...{ LINES_KEY: keys.lines('').slice(0, -1), LINED_QUEUES_KEY: keys.linedQueues, EARLY_TAGS_KEY: keys.earlyTags('') },
  ...{ BELL_KEY: keys.bell(''), MARK_KEY: markKey, STEP_ID_HEADER: stepIdHeader },
  ...{ YIELDED_HEADER: yieldedHeader, UNBEGUN_HEADER: unbegunHeader, DEATHS_HEADER: deathsHeader },
  ...{ PARKED_KEY: keys.parked(''), PARKED_QUEUES_KEY: keys.parkedQueues, UNPARKED_KEY: keys.unparked('') },
  ...{ WISHES_KEY: keys.wishes, UNIQUE_HEADER: uniqueHeader, MERGED_HEADER: mergedHeader },
  BELL_SECONDS,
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
  SURVIVOR_POLL_MS,
  CANVAS_RECORD_KEY: new RunKeys('').record(''),
  RECORD_SECONDS: afterlifeSeconds,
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
  return scriptIn(join(ROOT, 'io/brokers/key-lines/open-lines.lua'));
}
