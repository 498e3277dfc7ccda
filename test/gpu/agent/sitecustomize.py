"""Like a monitoring agent, registers exit functions before the launcher starts. The last to run never returns."""

import atexit
import sys
import time

if sys.argv[0] == '-c':
    atexit.register(time.sleep, 3600)
    atexit.register(print, 'the agent has flushed', file=sys.stderr, flush=True)
