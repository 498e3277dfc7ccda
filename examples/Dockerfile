# The worker image with the tasks of all examples. Name the one that npm run deploy has pushed:
#   docker build --build-arg WORKER_IMAGE=REGISTRY/arpeggio/worker:0.12.0 -t REGISTRY/examples:1 examples
ARG WORKER_IMAGE
FROM ${WORKER_IMAGE}

COPY ml-pipeline/*.ts /app/tasks/ml-pipeline/
COPY sum-of-squares/*.ts /app/tasks/sum-of-squares/
COPY risky-division/*.ts /app/tasks/risky-division/
COPY image-thumbnail/*.ts /app/tasks/image-thumbnail/
COPY dynamic-map/*.ts /app/tasks/dynamic-map/
COPY sales-report/*.ts /app/tasks/sales-report/
COPY conditional/*.ts /app/tasks/conditional/
COPY scheduled/*.ts /app/tasks/scheduled/
COPY fragile/*.ts /app/tasks/fragile/
COPY steered/*.ts /app/tasks/steered/
COPY upload-server/*.ts /app/tasks/upload-server/
COPY model-release/*.ts /app/tasks/model-release/
