# The TypeScript task of `adaptive-scaling.test.ts`.
ARG WORKER_IMAGE=ghcr.io/arpeggio-dev/worker:0.12.0
FROM ${WORKER_IMAGE}
COPY timed-tasks.ts /app/tasks/
