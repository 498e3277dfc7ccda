# Only the virtualenv has Celery. A second uv is where its installer puts it, which only root can reach.
FROM python:3.15-slim
WORKDIR /app
RUN python -m venv --without-pip .venv \
    && pip install --no-cache-dir --target "$(echo .venv/lib/*/site-packages)" celery[redis]==5.7.0 \
    && pip install --no-cache-dir --target /opt/uv uv==0.8.22 \
    && mkdir -p /root/.local/bin && echo 'exec uv "$@"' > /root/.local/bin/roots-uv \
    && python -c "import os; os.chmod('/root/.local/bin/roots-uv', 0o755); os.chmod('/root/.local', 0o700)"
ENV PATH=/root/.local/bin:/opt/uv/bin:$PATH HOME=/app
RUN echo 'exec "$HOME/.venv/bin/python" "$@"' > by-home.sh && echo weights > /tmp/model.pt
COPY shop.py .
