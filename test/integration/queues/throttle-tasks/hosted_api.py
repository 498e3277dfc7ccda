"""Tasks that call the local API of `throttle.test.ts`, and of the benchmark row `throttle`."""

from urllib.request import urlopen

from celery import Celery

from arpeggio_celery import BatchTask, TooManyRequests

app = Celery('hosted_api')


def request(url):
    with urlopen(url) as response:
        return response.read().decode()


@app.task(name='ask')
def ask(url, tenant=None):
    return request(url)


@app.task(name='ask_with_retries', bind=True, autoretry_for=(Exception,), default_retry_delay=0)
def ask_with_retries(self, url):
    request(url)
    return self.request.retries


@app.task(name='ask_explicitly')
def ask_explicitly(url):
    try:
        return request(url)
    except OSError:
        raise TooManyRequests(retry_after=1) from None


@app.task(name='ask_once', acks_late=False)
def ask_once(url):
    return request(url)


@app.task(name='ask_many', base=BatchTask, batch_size=4, batch_wait=0.2, autoretry_for=(Exception,))
def ask_many(urls):
    request(f'{urls[0]}&size={len(urls)}')
    return ['ok'] * len(urls)
