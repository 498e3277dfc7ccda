"""An app under the monitoring agent that AGENT names. Its task reports what the agent sees, and nothing is exported."""

import os
import sys
import traceback

from celery import Celery

AGENT = os.environ['AGENT']
app = Celery('monitored', broker=os.environ['CELERY_BROKER_URL'])


def note_root_span(name):
    """Names the innermost caller that is Celery or the launcher, but not its wrappers of their calls."""
    wrappers = ('replacing.py', 'refused_results.py', 'refused_calls.py', 'script_calls.py', 'loop_connection.py')
    files = [each.filename for each in reversed(traceback.extract_stack()) if not each.filename.endswith(wrappers)]
    caller = next((each for each in files if 'arpeggio_' in each or '/celery/' in each or '/kombu/' in each), '')
    os.write(1, f'root span {name} by {caller}\n'.encode())


if 'opentelemetry' in AGENT:
    from opentelemetry import trace
    from opentelemetry.sdk.trace import SpanProcessor

    class RootSpans(SpanProcessor):
        def on_start(self, span, parent_context=None):
            if span.parent is None and 'redis' in span.instrumentation_scope.name:
                note_root_span(span.name)

    trace.get_tracer_provider().add_span_processor(RootSpans())

if 'sentry' in AGENT:
    import sentry_sdk

    class Discard(sentry_sdk.Transport):
        def capture_envelope(self, envelope):
            pass

    sentry_sdk.init('http://key@127.0.0.1/1', transport=Discard, traces_sample_rate=1)

if AGENT == 'datadog':
    from ddtrace.internal import core
    from ddtrace.trace import tracer

    core.on('trace.span_start', lambda span: span.parent_id or 'redis' not in span.name or note_root_span(span.name))

if AGENT == 'newrelic':
    import newrelic.agent
    from newrelic.common import system_info

    system_info.getips = list  # It would connect a socket to a public address.


@app.task(name='describe')
def describe():
    settings = sys.modules['django.conf'].settings if 'django.conf' in sys.modules else None
    return {'isTraced': bool(current_span()), 'shop': getattr(settings, 'SHOP', None)}


def current_span():
    if 'sentry' in AGENT:
        return sentry_sdk.get_current_span()
    if AGENT == 'datadog':
        return tracer.current_span()
    if AGENT == 'newrelic':
        return newrelic.agent.current_transaction()
    return trace.get_current_span().is_recording()
