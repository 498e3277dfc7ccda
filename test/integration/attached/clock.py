"""An app with one periodic task, which names the pod that sent it. As a program, it starts a worker with a beat."""

import os

from celery import Celery, signals

app = Celery('clock', broker=os.environ['CELERY_BROKER_URL'])
app.conf.beat_schedule = {'tick': {'task': 'tick', 'schedule': 0.5}}
app.conf.beat_schedule_filename = os.path.join(os.environ['TMPDIR'], 'schedule')
if os.environ.get('UNLOCKED'):
    app.conf.redbeat_lock_key = None


@app.task(name='tick', bind=True)
def tick(self):
    print(f'tick from {self.request.pod}')


@signals.before_task_publish.connect
def name_pod(headers, **_):
    headers['pod'] = os.environ['ARPEGGIO_POD_NAME']


if __name__ == '__main__':
    app.Worker(beat=True, pool='solo').start()
