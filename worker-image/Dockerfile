# The image of the worker. Build it from the top folder of the repository:
#   docker build -f worker-image/Dockerfile -t ghcr.io/arpeggio-dev/worker:0.12.0 .
# Tasks are the modules below /app/tasks: copy them there in an image made FROM this one, or mount them.
# To build without a network, replace the build stage by a folder that has the files that the last stage copies:
#   --build-context build=<folder>
# Both base images are pinned by digest, so that the same files always build on the same images.
# npm run generate copies the two lines from scripts/images/base-images.Dockerfile.
ARG NODE_IMAGE=docker.io/library/node:26-bookworm-slim@sha256:5df79989ed685e09f0a98019db4cebfb22fb9df1a53c0161664a011f7ff6b0f1
ARG BASE_IMAGE=gcr.io/distroless/cc-debian13:nonroot@sha256:29ee70762214fe8190cea04ef1c0a84a8365879e047ce8f911ae5a5ab2355fa2

FROM ${NODE_IMAGE} AS build
WORKDIR /src
COPY package.json package-lock.json ./
COPY scripts/node/package.json scripts/node/
RUN npm ci --ignore-scripts --no-audit --no-fund
COPY . .
RUN node scripts/bundle.ts

FROM ${BASE_IMAGE}
LABEL org.opencontainers.image.version="0.12.0"
# The Node that the tests run on. That of NODE_IMAGE may be older.
COPY --from=build /src/node_modules/node-linux-*/bin/node /usr/local/bin/node
# Node needs libatomic, which the base does not have.
COPY --from=build /usr/lib/*/libatomic.so.1.* /usr/lib/libatomic.so.1
COPY --from=build /src/dist/licenses.txt /app/licenses.txt
COPY --from=build /src/dist/worker /app
WORKDIR /app
ENV NODE_ENV=production ARPEGGIO_TASKS=/app/tasks
USER 65532:65532
ENTRYPOINT ["/usr/local/bin/node", "--enable-source-maps", "/app/main.mjs"]
