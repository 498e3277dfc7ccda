"""A task that asks the model server in its own pod, through the OpenAI-compatible API."""

import json
import urllib.request

from celery import Celery

app = Celery('answers')
app.conf.task_default_queue = 'answers'


@app.task
def answer(question: str, max_tokens: int = 40) -> str:
    messages = [{'role': 'user', 'content': question}]
    body = {'model': 'model', 'messages': messages, 'max_tokens': max_tokens, 'temperature': 0}
    request = urllib.request.Request(
        'http://127.0.0.1:8000/v1/chat/completions', json.dumps(body).encode(), {'Content-Type': 'application/json'}
    )
    with urllib.request.urlopen(request, timeout=300) as response:
        return str(json.load(response)['choices'][0]['message']['content'])
