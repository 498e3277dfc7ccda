/**
 * How long a Python client may go on sending canvases to a queue that has been closed. Every release caches its check
 * for 5 s (`CHECK_INTERVAL_SECONDS` in `python/arpeggio_celery/canvas_queue.py`). The rest is time to build the message.
 */
export const CLIENT_CACHE_MS = 7_000;
