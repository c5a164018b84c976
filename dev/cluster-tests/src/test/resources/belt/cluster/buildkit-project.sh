#!/bin/sh
# Writes a project that uses BuildKit's features, its base image and a login for its registry into the current directory.
set -eu
umask 022
mkdir -p app assets base/bin login
cp /bin/busybox base/bin/
for applet in sh cat sleep wc stat ls; do ln -s busybox "base/bin/$applet"; done
tar -cf base.tar -C base .
printf '{"auths": {"127.0.0.1:5000": {"auth": "%s"}}}' "$(printf builder:sesame | base64)" >login/config.json
head -c 5M /dev/urandom >app/data
echo one >app/page
echo logo >assets/logo
echo file-secret-7f3a >app/token
echo KEY=env-secret-91c >.env
ln -s ../assets/logo app/outside
cat >app/Dockerfile <<'END'
# syntax=127.0.0.1:5000/docker/dockerfile:1
FROM --platform=$BUILDPLATFORM 127.0.0.1:5000/shop/base AS web
ARG TARGETARCH
COPY --link data /
RUN <<EOF
echo $TARGETARCH >/report
EOF
COPY --chmod=640 --from=assets logo /
COPY --from=tools /tool /
RUN --mount=from=plain,target=/plain stat -c %a /logo /plain/bin >>/report
RUN --mount=type=secret,id=token --mount=type=secret,id=renamed cat /run/secrets/* | wc -c >>/report
RUN --mount=type=cache,target=/cache --mount=type=bind,target=/src \
    cat /src/page >>/cache/pages && cat /cache/pages >/pages && ls /src >>/report
FROM web AS unused
RUN exit 1
END
cat >compose.yaml <<'END'
x-idle: &idle
  command: sleep 9999
  stop_signal: SIGKILL
  deploy: {replicas: 0}
services:
  web:
    <<: *idle
    image: 127.0.0.1:5000/shop/web
    pull_policy: build
    build: &web
      context: app
      target: web
      secrets: [token, {source: key, target: renamed}]
      additional_contexts:
        assets: assets
        tools: service:tools
        plain: docker-image://127.0.0.1:5000/base:1
    deploy: {mode: global, update_config: {parallelism: 0, monitor: 1s}}
  twin: {<<: *idle, build: *web}
  worker: {<<: *idle, image: 127.0.0.1:5000/shop/web}
  base:
    <<: *idle
    image: 127.0.0.1:5000/shop/base
    pull_policy: build
    build: {context: assets, dockerfile_inline: "FROM 127.0.0.1:5000/base:1\nRUN echo base >/base"}
  tools:
    profiles: [tools]
    build: {context: assets, dockerfile_inline: "FROM scratch\nCOPY <<EOF /tool\ntool\nEOF"}
secrets:
  token: {file: app/token}
  key: {environment: KEY}
END
