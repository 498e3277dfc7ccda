import { quote } from '../base/json-span.ts';
import type { JsonText } from '../base/json-text.ts';
import { encodeJsonBase64 } from './base64.ts';
import { emptyEmbedText, encodeEmbed } from './embed.ts';
import { referenceArgumentsHeader, taskOnWire } from './values/large-value.ts';
import type { TaskMessageDraft, TimeLimit } from './task-message.ts';

const noTimeLimit: TimeLimit = [null, null];

/**
 * Encodes a message as Celery's Redis transport expects it in the list of a queue: protocol 2, keys in Celery's order.
 *
 * - Arguments are inserted as text, so numbers stay as written.
 * - `ignore_result` is always present. Without it, a worker's own default decides whether there is a result.
 * - `lang` is `py` as in every Celery message, because a worker may route by it.
 * - `argsrepr` and `kwargsrepr`, which workers put into logs and events, do not show the arguments, unless the
 *   draft has its own.
 */
export function encodeTaskMessage(draft: TaskMessageDraft): string {
  const body = `[${draft.argsText},${draft.kwargsText},${draft.embed === undefined ? emptyEmbedText : encodeEmbed(draft.embed)}]`;
  const id = quote(draft.id);
  return (
    `{"body":"${encodeJsonBase64(body)}","content-encoding":"utf-8","content-type":"application/json",` +
    `"headers":{${encodeHeaders(draft, id)}},"properties":{${encodeProperties(draft, id)}}}`
  );
}

function encodeHeaders(draft: TaskMessageDraft, id: string): string {
  const [hard, soft] = draft.timelimit ?? noTimeLimit;
  const referencesHeader = draft.headers?.get(referenceArgumentsHeader);
  const task = referencesHeader === undefined ? draft.task : taskOnWire(referencesHeader);
  return (
    `"lang":"py","task":${quote(task)},"id":${id},"shadow":${nullable(draft.shadow)},` +
    `"eta":${nullable(draft.eta)},"expires":${nullable(draft.expires)},"group":${nullable(draft.group)},` +
    `"group_index":${draft.groupIndex ?? 'null'},"retries":${draft.retries ?? 0},` +
    `"timelimit":[${hard ?? 'null'},${soft ?? 'null'}],"root_id":${quote(draft.rootId ?? draft.id)},` +
    `"parent_id":${nullable(draft.parentId)},"argsrepr":${reprOf(draft.argsText, draft.argsrepr)},` +
    `"kwargsrepr":${reprOf(draft.kwargsText, draft.kwargsrepr)},${encodeLateHeaders(draft)}`
  );
}

function encodeLateHeaders(draft: TaskMessageDraft): string {
  let all =
    `"origin":${quote(draft.origin ?? 'arpeggio')},"ignore_result":${draft.ignoreResult ?? false},` +
    `"replaced_task_nesting":${draft.replacedTaskNesting ?? 0},` +
    `"stamped_headers":${draft.stampedHeaders ?? 'null'},"stamps":${draft.stamps ?? '{}'}`;
  for (const [name, text] of draft.headers ?? []) all += `,${quote(name)}:${text}`;
  return all;
}

function encodeProperties(draft: TaskMessageDraft, id: string): string {
  const expiration = draft.expirationMs === undefined ? '' : `"expiration":"${Math.ceil(draft.expirationMs)}",`;
  return (
    `"correlation_id":${id},"reply_to":${quote(draft.replyTo ?? '')},"delivery_mode":2,${expiration}` +
    `"delivery_info":{"exchange":"","routing_key":${quote(draft.queue)}},"priority":${draft.priority ?? 0},` +
    `"body_encoding":"base64","delivery_tag":${quote(draft.deliveryTag)}`
  );
}

function reprOf(text: JsonText, override: JsonText | undefined): string {
  if (override !== undefined) return override;
  const inside = text.length === 2 ? '' : '...';
  return text.startsWith('[') ? `"(${inside})"` : `"{${inside}}"`;
}

function nullable(value: string | null | undefined): string {
  return value === null || value === undefined ? 'null' : quote(value);
}
