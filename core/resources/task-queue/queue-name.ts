// Validates the name that a queue has in the broker.
import { z } from 'zod';

/**
 * The characters that a name must not contain. Commas separate the queues of a worker, and a leading `-` would begin
 * one of its options. Kubernetes expands `$` in a pod's variables. `*` and `?` are wildcards. Lua scripts find the name
 * in JSON by its quotes.
 */
const forbiddenCharacters = String.raw`\x00-\x20\x7f,*?$"\\`;
const namePattern = new RegExp(`^[^${forbiddenCharacters}-]( *[^${forbiddenCharacters}])*$`);

/** On Redis a queue is a key, so its name must not collide with the keys of Arpeggio and kombu. */
const reservedPrefix = /^(arp|unacked|unacked_index|unacked_mutex):/;
const reservedPrefixMessage =
  "must not start with a prefix of the workers' Redis keys (arp:, unacked:, unacked_index:, unacked_mutex:); " +
  'choose another name';

/** The name of a queue in the broker. */
export const queueName = () =>
  z
    .string()
    .min(1)
    .max(200)
    .regex(
      namePattern,
      'is not a valid queue name: it must not contain any of , * ? $ " \\, start or end with whitespace, or ' +
        'start with -',
    )
    .refine((name) => !reservedPrefix.test(name), reservedPrefixMessage)
    .meta({
      'x-kubernetes-validations': [
        { rule: `!self.matches('${reservedPrefix.source}')`, message: reservedPrefixMessage },
      ],
    });
