/**
 * The Celery nodename under which an operator subscribes to remote control on Redis, to receive revokes of canvases and
 * tasks. Redis counts it among the receivers of each command, so it replies like a worker, and code that counts workers
 * leaves it out.
 */
export const revokeListenerNodename = 'canvases@arpeggio-operator';
