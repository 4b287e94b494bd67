# From the root of the repository: docker build -f docs/deploy/Dockerfile --build-arg BUILD=$(git describe --always --dirty) -t lockstep .
FROM node:26-bookworm-slim AS build
WORKDIR /lockstep
# Only the sources that Dockerfile.dockerignore lists.
COPY . .
RUN npm ci && npm run build
RUN node apps/framework/tools/dist/image/write-image.js /image

FROM node:26-bookworm-slim
ARG BUILD=unknown
ENV LOCKSTEP_BUILD=$BUILD LOCKSTEP_DATA=/data NODE_COMPILE_CACHE=/tmp/compile-cache PATH=/lockstep/node_modules/.bin:$PATH
WORKDIR /lockstep
COPY --from=build /image .
RUN mkdir -m 0700 /data /secrets && chown node:node /data /secrets
# The user `node`, by number, so that Kubernetes can tell that it is not root.
USER 1000:1000
VOLUME /data
EXPOSE 8080 9001 9101
STOPSIGNAL SIGTERM
HEALTHCHECK --interval=10s --timeout=3s --start-period=60s \
  CMD ["node", "-e", "fetch('http://127.0.0.1:8080/livez').then((answer) => process.exit(answer.ok ? 0 : 1), () => process.exit(1))"]
ENTRYPOINT ["node", "--enable-source-maps", "apps/exchange/dist/main.js", "--data", "/data", "--host", "0.0.0.0"]
CMD ["--node", "1"]
