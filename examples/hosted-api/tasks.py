"""A task that calls a hosted model. The client reads OPENAI_BASE_URL and OPENAI_API_KEY."""

import os

from celery import Celery
from openai import OpenAI

app = Celery('prompts')
app.conf.task_default_queue = 'prompts'
client = OpenAI(max_retries=0, timeout=120)


@app.task
def summarize(text: str) -> str | None:
    answer = client.chat.completions.create(
        model=os.environ['MODEL'], messages=[{'role': 'user', 'content': f'Summarize in five words: {text}'}]
    )
    return answer.choices[0].message.content
