FROM python:3.15-slim
WORKDIR /app
RUN pip install --no-cache-dir celery[redis]==5.7.0 django==6.1.4 django-celery-results==2.6.0
COPY . .
ENTRYPOINT ["sh", "/app/entrypoint.sh"]
CMD ["celery", "-A", "shop", "worker"]
