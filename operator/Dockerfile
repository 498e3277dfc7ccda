# The operator. Build at the top of the repository: docker build -f operator/Dockerfile -t ghcr.io/arpeggio-dev/operator:0.12.0 .
# To build without a network, replace the build stage: --build-context build=<folder> with the files that the last stage copies.
# Both images are pinned, so that the same files always give the same build.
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
COPY --from=build /src/dist/operator /app
COPY --from=build /src/dist/dashboard /app/dashboard
WORKDIR /app
ENV NODE_ENV=production
USER 65532:65532
# No --enable-source-maps: the map would use 90 MB of an idle operator, and the bundle keeps all names anyway.
# The young generation is smaller than Node's default. A map with 100,000 members then uses 100 MB less memory, and no more
# processor time. The only WebAssembly is the parser of HTTP: to optimise it would take 15 MB that are never given back.
ENTRYPOINT ["/usr/local/bin/node", "--max-semi-space-size=16", "--liftoff-only", "/app/main.mjs"]
