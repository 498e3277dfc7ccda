FROM python:3.15-slim
WORKDIR /app
RUN pip install --no-cache-dir 'celery[redis]==5.7.0' 'openai==3.80.0'
COPY tasks.py ./
