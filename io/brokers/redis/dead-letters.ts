// Redis scripts for a queue's list of dead letters: one sends a dead letter's message to its queue again, and one
// deletes the dead letters that exceed the retention.
import type { Redis } from 'ioredis';
import { failedReason } from '#core/execution/failed-dead-letter.ts';
import { redisScript } from '../../redis/redis-script.ts';
import type { DeadLetterRetention } from '../queue-contents.ts';
import { withBrokerErrors } from './broker-errors.ts';
import { entryScript, takeEntry } from './list-contents.ts';
import { wakeWorkerLua } from '../lua-scripts.ts';

/**
 * Pushes the message of a dead letter to a queue. It keeps its id and all that its sender wrote. Its counts of deaths
 * and deliveries are reset, or it would immediately become a dead letter again. A failed task gets its retries back,
 * and is no longer marked as redelivered, since its stored failure would make it count as a copy. One header says how
 * often it was sent again, and when it first became a dead letter.
 *
 * The message is edited as a string, because it may be too large to load. Its headers follow its body, which is base64,
 * so unescaped quotes occur only around names and values.
 */
const sendAgainScript = entryScript(
  `
    local letter = cjson.decode(text)
    local at = string.find(letter.text, '"headers":', 1, true) or #letter.text + 1
    -- To look for a pattern in a long body would take seconds.
    local body, rest = string.sub(letter.text, 1, at - 1), string.sub(letter.text, at)
    local function change(pattern, by) rest = string.gsub(rest, pattern, by, 1) end
    change('("arpeggio_deaths":%s*%[%s*%d+%s*,%s*)%d+', '%10')
    change('("arpeggio_deliveries":%s*%[%s*%d+%s*,%s*)%d+', '%10')
    change('("arpeggio_suspect":%s*)%b[]', '%1null')
    change('("arpeggio_lost_with":%s*)%b[]', '%1null')
    change('"arpeggio_unique":', '"arpeggio_was_unique":')
    change('"arpeggio_merged":', '"arpeggio_was_merged":')
    if letter.reason == '${failedReason}' then
      change('("retries":%s*)%d+', '%10')
      rest = string.gsub(rest, '("redelivered":%s*)true', '%1false')
    end
    if ARGV[4] then
      change('("delivery_info":%s*{[^}]*"routing_key":%s*")[^"]*', function(start) return start .. ARGV[4] end)
    end
    local header = '"arpeggio_sent_again":'
    local before = string.match(rest, header .. '%s*%[(%d+)')
    if before then
      change('(' .. header .. '%s*%[)%d+', '%1' .. string.format('%d', before + 1))
    elseif type(letter.at) == 'string' and string.match(letter.at, '^[%d%-:.TZ]+$') then
      change('^("headers":%s*{)(%s*")', '%1' .. header .. '[1,"' .. letter.at .. '"],%2')
    end
    redis.call('LPUSH', KEYS[2], body .. rest)
    if KEYS[3] then ring(KEYS[3]) end
`,
  wakeWorkerLua,
);

export interface DeadLetterLocation {
  /** The list of dead letters. */
  readonly list: string;
  readonly mark: string;
}

export interface ResendTarget {
  readonly list: string;
  /** The queue's wake-up list, if workers claim from `list`. */
  readonly wakeList: string | undefined;
  /** The queue, if the list holds the messages of all queues. A topic exchange may have routed the message by another key. */
  readonly routingKey?: string;
}

/** Sends a dead letter again, and removes it. Resolves to whether it was there. Throws `BrokerUnavailable`. */
export function resendDeadLetter(client: Redis, location: DeadLetterLocation, target: ResendTarget): Promise<boolean> {
  const { list, wakeList: wakeList, routingKey } = target;
  const keys = wakeList === undefined ? [list] : [list, wakeList];
  return takeEntry(client, location, {
    script: sendAgainScript,
    keys,
    args: routingKey === undefined ? [] : [routingKey],
  });
}

/** How many dead letters one call checks, so that it does not block the server for long. The next call continues. */
const PRUNE_BATCH_SIZE = 500;

/**
 * Retains the newest dead letters, and of those only the ones after a certain time. A dead letter without a time is
 * deleted with the next one that has one. Times are ISO 8601 in UTC, which sort as strings. Returns the number deleted.
 * KEYS: the list. ARGV: how many to retain, and the time or an empty string.
 */
const dropOld = redisScript(`
local before = redis.call('LLEN', KEYS[1])
redis.call('LTRIM', KEYS[1], 0, ARGV[1] - 1)
local old = 0
for i = 1, ARGV[2] == '' and 0 or ${PRUNE_BATCH_SIZE} do
  local text = redis.call('LINDEX', KEYS[1], -i)
  if not text then break end
  local at = string.match(string.sub(text, 1, 4096), '"at":%s*"([^"]+)"')
  if at and at >= ARGV[2] then break end
  if at then old = i end
end
if old > 0 then redis.call('LTRIM', KEYS[1], 0, -old - 1) end
return before - redis.call('LLEN', KEYS[1])
`);

/** Deletes the old dead letters of a queue, and resolves to their number. Throws `BrokerUnavailable`. */
export async function pruneDeadLetters(
  client: Redis,
  list: string,
  { maxCount: maxCount, sinceMs }: DeadLetterRetention,
): Promise<number> {
  const since = sinceMs === undefined ? '' : new Date(sinceMs).toISOString();
  let dropped = 0;
  for (;;) {
    const more = Number(await withBrokerErrors(dropOld.run(client, [list], [maxCount, since])));
    dropped += more;
    if (more < PRUNE_BATCH_SIZE) return dropped;
  }
}
