#!/bin/bash
# Checks the commands that installation and backup scripts use.
# Run it in an empty directory. It needs a function `compose`, and BASE, an image with a shell.
# shellcheck disable=SC2016 # expect evaluates its argument
failures=0

# expect OUTPUT COMMAND
expect() {
    local actual
    actual=$(eval "$2" 2>stderr.log | xargs)
    if [[ $actual != "$1" ]]; then
        printf '%s\n  expected: %s\n  actual: %s\n%s\n' "$2" "$1" "$actual" "$(<stderr.log)" >&2
        failures=$((failures + 1))
    fi
}

mkdir -p app tree/sub exchange shared
cat >app/Dockerfile <<END
FROM $BASE
ARG WORD=default
RUN echo \$WORD >/word && mkdir -p /in /exchange && touch /exchange/hidden
END
cat >compose.yaml <<'END'
name: scripts
services:
  app:
    build: app
    command: [sleep, "3600"]
    stop_signal: SIGKILL
    volumes: ["data:/data"]
  once:
    image: scripts-app
    pull_policy: never
    command: [sh, -c, "echo finished >/result"]
    volumes: ["./shared:/shared"]
volumes: {data: {}}
END
echo one >'tree/sub/a ä'
ln -s 'sub/a ä' tree/link
head -c 20000000 /dev/urandom >large
touch exchange/obsolete exchange/kept shared/settings

expect given 'compose --ansi never build --build-arg WORD=given app >&2 && compose up -d >&2 && compose exec -T app cat /word'
expect given 'touch app/dump; compose run --rm -T app cat /word; rm app/dump'
expect 1 'compose top app | grep -c "sleep 3600"'

expect 'one one one' 'compose cp tree app:/in && compose cp tree/. app:/data && compose cp tree app:/in/renamed &&
    compose exec -T app sh -c "ln /word /in/first; ln /word /in/second; cat /in/tree/link /data/link /in/renamed/link"'
expect 'one given' 'compose cp app:/in out && test -L out/tree/link && cat out/tree/link out/second'
expect one 'compose cp app:/data/. out && cat out/link'
expect one 'compose cp -L app:/data/link . && cat link'
expect same 'tar -cz large | compose cp - app:/in && compose cp app:/in/large - | tar -xO | cmp - large && echo same'
expect finished 'compose cp once:/result result && cat result'
expect '1 1 1' 'compose cp app:/absent .; echo $?; compose cp large app:/absent/large; echo $?; compose cp app:/in result; echo $?'

expect '7 data.tar kept one' 'compose run --rm -T -v data:/other -v ./exchange:/exchange app \
    sh -c "tar -C /other -cf /exchange/data.tar sub; rm /exchange/obsolete; exit 7"; echo $?; ls exchange; tar -xOf exchange/data.tar'
expect 'one finished' 'compose run --rm -T -v ./shared:/backup -v ./tree:/tree:ro -v ./result:/input once \
    sh -c "cat /tree/link /input >/backup/dump"; cat shared/dump'
# A restore script reads the dump that the user has replaced.
expect other 'echo other >shared/dump; compose run --rm -T -v ./shared:/backup once cat /backup/dump'
expect 'named 1' 'compose run -T --name named -p 8029:80 app echo named; compose run -T --name named app true; echo $?'

expect default 'compose build --no-cache >&2 && compose up -d app >&2 && compose exec -T app cat /word'
expect 3 'sed -i "s,>/result,; exit 3," compose.yaml; compose up --exit-code-from once >&2; echo $?'
compose down --remove-orphans
((failures == 0))
