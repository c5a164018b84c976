name: CI

on:
  push:
    branches: [main]
    tags: ["v*"]
  pull_request:
  schedule:
    - cron: "17 2 * * 6"
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  check:
    runs-on: ubuntu-24.04
    timeout-minutes: 75
    # The tests need Debian 12, and create namespaces, control groups and loop devices.
    # Their overlay file systems cannot be stored on the container's own overlay, so they get volumes.
    container: &debian
      image: debian:12
      options: --privileged --init --cgroupns=host
      volumes:
        - /dev:/dev
        - /lib/modules:/lib/modules:ro
        - /tmp
        - /var/tmp
        - /var/cache
        - /var/lib
    steps:
      - &git
        name: Install Git
        run: |
          apt-get update -q
          apt-get install -q -y --no-install-recommends ca-certificates git
          git config --system --add safe.directory '*'
      - &checkout
        uses: actions/checkout@v5
        with:
          fetch-depth: 0 # the upgrade test builds the previous release
          persist-credentials: false
      - &java
        uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: "25"
      - &maven
        uses: stCarolas/setup-maven@v5
        with:
          maven-version: 3.10.3
      - name: Run the checks
        run: .ci/run
      - name: Save the test reports
        if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: test-reports
          path: "**/target/*-reports"
      - name: Build the release
        if: github.ref_type == 'tag'
        run: dev/release "$GITHUB_REF_NAME"
      - name: Save the release
        if: github.ref_type == 'tag'
        uses: actions/upload-artifact@v4
        with:
          name: belt-${{ github.ref_name }}
          path: target/release
          if-no-files-found: error

  parts:
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    outputs:
      matrix: ${{ steps.list.outputs.matrix }}
    steps:
      - *checkout
      - name: List the functional parts
        id: list
        shell: bash
        run: |
          matrix=$(dev/check --full --list | jq -Rnc '{include: [inputs | split(" ") | {part: .[0], packages: (.[1:] | join(" "))}]}')
          echo "matrix=$matrix" >>"$GITHUB_OUTPUT"

  full:
    name: full (${{ matrix.part }})
    needs: parts
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    strategy:
      fail-fast: false
      matrix: ${{ fromJSON(needs.parts.outputs.matrix) }}
    container: *debian
    env:
      LC_ALL: C.UTF-8
    steps:
      - *git
      - *checkout
      - *java
      - *maven
      - uses: mamba-org/setup-micromamba@v2
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      - name: Install the packages
        run: .ci/packages ${{ matrix.packages }}
      - name: Run the part
        run: dev/check --full ${{ matrix.part }}
      - name: Save the logs
        if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: full-${{ matrix.part }}
          path: |
            target/full
            **/target/*-reports
