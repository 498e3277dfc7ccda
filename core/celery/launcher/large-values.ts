import { limits } from '../../base/limits.ts';
import { goneValue, otherRefusals, refusalsOfStores } from '#core/connection/value-store-refusals.ts';
import { givenValuesHeader, givenValuesTask, markKey, urlKey, valuesAboveHeader } from '../large-value.ts';

/**
 * Large values, as Arpeggio's own workers handle them (`core/celery/large-value.ts`): they come out of the object store of
 * the connection before the function of a task is called, and a large result goes there. The image needs no client for S3.
 *
 * A retry sends the same references again, because Celery's request keeps what the message had.
 */
export const largeValues = String.raw`
import hashlib, hmac
from functools import wraps
from http.client import HTTPConnection, HTTPException, HTTPSConnection
from urllib.parse import parse_qsl
from celery.worker.consumer.consumer import Consumer as TaskConsumer
from kombu.exceptions import EncodeError
from kombu.utils.json import dumps as to_json, loads as from_json

ways_out = json.loads('${JSON.stringify(refusalsOfStores)}')
value_store = urlsplit(given('values').strip())
value_place = value_store.scheme + '://' + '/'.join(part for part in [value_store.netloc, value_store.path.strip('/')] if part)
MOST_VALUE_BYTES = ${limits.largeValueBytes}
STORE_AGAIN = [.25, 1, 4, 15, 40, 60, 60, 60, 60]  # seconds
FETCH_AGAIN = [.25, 1, 4, 10, 15]


class ValueUnavailable(Exception):
    __module__ = 'arpeggio'

    def __reduce__(self):
        return Exception, self.args  # Celery would store another name if it could not be pickled.


class ValueNotStored(EncodeError):
    """After errors of this family, Celery stores the task as failed."""
    __module__ = 'arpeggio'

    def __reduce__(self):
        return EncodeError, self.args


class StoreRefused(Exception):
    pass


STORE_ERRORS = (OSError, HTTPException, StoreRefused, redis.RedisError)


class Reference(dict):
    """Stands for a large result."""


def sign_request(method, server, path, digest, region):
    """The headers of a request, by version 4 of AWS's signatures."""
    moment = time.strftime('%Y%m%dT%H%M%SZ', time.gmtime())
    headers = {'host': server.netloc, 'x-amz-content-sha256': digest, 'x-amz-date': moment}
    names = ';'.join(headers)
    text = '\n'.join([method, path, ''] + ['%s:%s' % each for each in headers.items()] + ['', names, digest])
    scope = '%s/%s/s3/aws4_request' % (moment[:8], region)
    text = '\n'.join(['AWS4-HMAC-SHA256', moment, scope, hashlib.sha256(text.encode()).hexdigest()])
    key = ('AWS4' + given('valuesSecretKey').strip()).encode()
    for part in scope.split('/') + [text]:
        key = hmac.new(key, part.encode(), 'sha256').digest()
    credential = 'Credential=%s/%s, SignedHeaders=%s, Signature=%s' % (given('valuesAccessKey').strip(), scope, names, key.hex())
    return dict(headers, authorization='AWS4-HMAC-SHA256 ' + credential)


def ask_value_store(method, name, body=b''):
    return (ask_volume if value_store.scheme == 'volume' else ask_object_store)(method, name, body)


def ask_object_store(method, name, body):
    options = dict(parse_qsl(value_store.query))
    region = options.get('region') or 'us-east-1'
    server = urlsplit(options.get('endpoint') or 'https://s3.%s.amazonaws.com' % region)
    path = '/%s/%s' % (value_place.split('://')[1], name)
    headers = sign_request(method, server, path, hashlib.sha256(body).hexdigest(), region)
    if server.scheme == 'https':
        context = ssl.create_default_context()
        if os.path.exists(ca):
            context.load_verify_locations(ca)
        connection = HTTPSConnection(server.hostname, server.port, timeout=30, context=context)
    else:
        connection = HTTPConnection(server.hostname, server.port, timeout=30)
    try:
        connection.request(method, path, body or None, headers)
        answer = connection.getresponse()
        content = answer.read()
    finally:
        connection.close()
    if answer.status == 200:
        return content
    code = re.search(rb'<Code>(\w{1,64})</Code>', content)
    if code and code[1] == b'NoSuchKey':
        raise StoreRefused('it ${goneValue}')
    code = code[1].decode() if code else 'the status %d' % answer.status
    is_refusal = 400 <= answer.status < 500 and answer.status not in (408, 429)
    way_out = ways_out.get(code) or ('${otherRefusals.ofRequest}' if is_refusal else '${otherRefusals.ofStore}')
    raise (StoreRefused if is_refusal else OSError)('the value store at %s answers %s: %s' % (server.netloc, code, way_out))


def try_value_store(pauses, call):
    refusals = 0
    for pause in pauses + [None]:
        try:
            return call()
        except STORE_ERRORS as error:
            refusals += isinstance(error, StoreRefused)
            if pause is None or refusals == 3:
                raise
            print('the value store did not do its part, trying again: %s' % error, file=sys.stderr, flush=True)
        time.sleep(pause)


def run_of(request):
    return str(request.get('arpeggio_key') or '').split('/')[0]


def is_run(name):
    """Any client can write messages, and the name of a run must be no path."""
    return re.fullmatch('[A-Za-z0-9-]{1,64}', name)


def fetch_value(reference, run):
    url, size = reference['${urlKey}'], reference['bytes']
    what = 'an argument of %s bytes is in %s' % (size, url)
    if not value_store.netloc:
        raise ValueUnavailable(what + ', and the connection of this worker has no key values')
    digest = url[-64:]
    if url != '%s/%s/%s' % (value_place, run, digest) or not is_run(run) or not re.fullmatch('[0-9a-f]{64}', digest):
        raise ValueUnavailable('%s, and the connection of this worker has its values in %s/%s' % (what, value_place, run))

    def read():
        content = ask_value_store('GET', run + '/' + digest)
        if hashlib.sha256(content).hexdigest() != digest:
            raise StoreRefused('it was changed there')
        return content
    try:
        return try_value_store(FETCH_AGAIN, read)
    except STORE_ERRORS as error:
        raise ValueUnavailable('%s, and cannot be had: %s' % (what, error)) from None


def with_values(given_values, mark, run):
    """The same arguments, with the values in the places of their references."""
    known = {}

    def value_of(item):
        if isinstance(item, dict):
            if item.get('${markKey}') != mark:
                return {key: value_of(each) for key, each in item.items()}
            url = item['${urlKey}']
            known[url] = known.get(url) or fetch_value(item, run)
            if sum(map(len, known.values())) > MOST_VALUE_BYTES:
                raise ValueUnavailable('the large values in its arguments have more than %d bytes' % MOST_VALUE_BYTES)
            return from_json(known[url].decode())
        return [value_of(each) for each in item] if isinstance(item, list) else item
    return value_of(given_values)


def give_values(task):
    call = task.run

    @wraps(call)
    def call_with_values(*args, **kwargs):
        request = task.request
        marked = request.get('${givenValuesHeader}')
        if marked:
            args, kwargs = with_values([list(args), kwargs], marked[0], run_of(request))
        if not request.headers:  # Celery 5.2 would not send them with a retry.
            names = ['arpeggio_key', '${valuesAboveHeader}', '${givenValuesHeader}']
            request.headers = {name: request.get(name) for name in names if request.get(name)} or None
        return call(*args, **kwargs)
    task.run = call_with_values


def give_all_values(sender=None, **_):
    for task in sender.app.tasks.values():
        give_values(task)


def keep_result(backend, task_id, result, state, traceback=None, request=None, **kwargs):
    above = request.get('${valuesAboveHeader}') if request and state == 'SUCCESS' else None
    if above and value_store.netloc and backend.serializer == 'json':
        result = refer_to(backend, backend.encode_result(result, state), above, run_of(request))
    return store_result(backend, task_id, result, state, traceback=traceback, request=request, **kwargs)


def refer_to(backend, result, above, run):
    try:
        content = to_json(result).encode()
    except Exception:
        return result  # Celery says what is wrong with it.
    if len(content) <= above:
        return result
    try:
        if len(content) > MOST_VALUE_BYTES:
            raise StoreRefused('it has %d bytes, and a task can return %d; store it yourself, and return its address' % (len(content), MOST_VALUE_BYTES))
        if not is_run(run):
            raise StoreRefused('its message does not name the run of the task')
        name = run + '/' + hashlib.sha256(content).hexdigest()

        def store():
            backend.client.sadd(given('resultKeyPrefix') + 'arp:values', run)  # so that the operator finds and deletes it
            ask_value_store('PUT', name, content)
            backend.client.sadd(given('resultKeyPrefix') + 'arp:values', run)  # it may have looked for it too early
        try_value_store(STORE_AGAIN, store)
    except STORE_ERRORS as error:
        raise ValueNotStored('the result cannot be stored: %s' % error) from None
    return Reference({'${urlKey}': value_place + '/' + name, 'bytes': len(content)})


def note_reference(backend, result, *args, **kwargs):
    meta = result_meta(backend, result, *args, **kwargs)
    if isinstance(result, Reference):
        meta['arpeggio_value'] = 'reference'
    return meta


def name_tasks(consumer, *args, **kwargs):
    """A message with references names its task in another header."""
    handle = make_handler(consumer, *args, **kwargs)

    def handle_named(message):
        headers = message.headers
        if isinstance(headers, dict) and headers.get('task') == '${givenValuesTask}' and headers.get('${givenValuesHeader}'):
            message.headers = dict(headers, task=headers['${givenValuesHeader}'][1])
        return handle(message)
    return handle_named


worker_init.connect(give_all_values, weak=False)
store_result, RedisBackend.store_result = RedisBackend.store_result, keep_result
result_meta, RedisBackend._get_result_meta = RedisBackend._get_result_meta, note_reference
make_handler, TaskConsumer.create_task_handler = TaskConsumer.create_task_handler, name_tasks
`;
