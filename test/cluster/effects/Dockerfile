# Tasks that leave marks which a test can count.
ARG WORKER_IMAGE=ghcr.io/arpeggio-dev/worker:0.12.0
FROM ${WORKER_IMAGE}
COPY effect-tasks.ts /app/tasks/
