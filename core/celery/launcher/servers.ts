/**
 * Finds the servers of the connection. With `sentinel://` URLs, Celery expects the master's name and the rest as options,
 * which `settings.ts` puts into the application.
 */
export const servers = String.raw`
ca = os.path.join(folder, 'ca.crt')
trust = dict({'ssl_cert_reqs': 'required'}, **({'ssl_ca_certs': ca} if os.path.exists(ca) else {}))
tls = given('sentinelTls').strip()
watcher = {key: given('sentinel' + key.capitalize()) for key in ('username', 'password') if given('sentinel' + key.capitalize())}
if tls == 'all':
    watcher.update(trust, ssl=True)


def is_watched(url):
    return url.lower().startswith('sentinel://')


def places(url):
    return [urlsplit(each.strip()) for each in url.split(';') if each.strip()]


def address(variable, file):
    url = (env.get(variable) or given(file)).strip()
    if is_watched(url):
        # Celery takes account and database from any of the URLs.
        account, at, _ = places(url)[0].netloc.rpartition('@')
        db = places(url)[0].path.strip('/') or '0'
        return ';'.join('sentinel://%s%s%s/%s' % (account, at, each.netloc.rpartition('@')[2], db) for each in places(url))
    if not url.lower().startswith('rediss://'):
        return url
    return url + '?' + urlencode(trust)


def watched_options(url, *keys):
    """The transport options of Celery for sentinel:// URLs."""
    name = [given(key) for key in keys if given(key)][:1]
    return {'master_name': name[0].strip(), 'sentinel_kwargs': dict(limits, **watcher)} if is_watched(url) and name else {}


def connect(url, options):
    if not is_watched(url):
        return redis.Redis.from_url(url, **limits)
    from redis.sentinel import Sentinel
    first = places(url)[0]
    own = dict(limits, db=int(first.path.strip('/')), username=unquote(first.username or '') or None, password=unquote(first.password or '') or None)
    hosts = [(each.hostname, each.port or 26379) for each in places(url)]
    return Sentinel(hosts, sentinel_kwargs=options['sentinel_kwargs'], **dict(own, **dict(trust, ssl=True) if tls else {})).master_for(options['master_name'])


limits = {'socket_timeout': 5, 'socket_connect_timeout': 5}
urls = {'CELERY_BROKER_URL': address('CELERY_BROKER_URL', 'broker'), 'CELERY_RESULT_BACKEND': address('CELERY_RESULT_BACKEND', 'results')}
urls['CELERY_BROKER_READ_URL'] = urls['CELERY_BROKER_WRITE_URL'] = urls['CELERY_BROKER_URL']
env.update(urls)
on_rabbit = urls['CELERY_BROKER_URL'].lower().startswith('amqp')
prefix = given('keyPrefix')
if on_rabbit:  # The books are in the Redis of the results, see booksPrefix in core/connection/amqp-broker.ts.
    vhost = unquote(urlsplit(urls['CELERY_BROKER_URL']).path[1:]) or '/'
    escaped = re.sub(r'[%\s*?\[\]\\^\x00-\x1f\x7f-\x9f]', lambda found: quote(found[0], safe=''), vhost)
    prefix = '%sarp:amqp:%s:' % (given('resultKeyPrefix'), escaped)
broker_options = watched_options(urls['CELERY_BROKER_URL'], 'masterName')
results_options = watched_options(urls['CELERY_RESULT_BACKEND'], 'resultMasterName', 'masterName')
client = connect(urls['CELERY_RESULT_BACKEND'], results_options) if on_rabbit else connect(urls['CELERY_BROKER_URL'], broker_options)
`;
