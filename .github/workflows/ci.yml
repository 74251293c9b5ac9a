# Runs the stages of .ci/run in parallel, and tries README's commands and the tarball on each platform.
# A push or a pull request gets the gate. nightly.yml and release.yml ask for all tests.
name: CI
on:
  push:
    branches: [main]
  pull_request:
  workflow_call:
    inputs:
      all:
        type: boolean
        required: true
permissions:
  contents: read

jobs:
  stage:
    name: ${{ matrix.stage }}
    strategy:
      fail-fast: false
      matrix:
        stage: [lint, types, test, long, course, replay, package, remote, browser]
        exclude:
          - stage: ${{ !inputs.all && 'remote' || 'none' }}
    runs-on: ubuntu-latest
    # .ci/run installs packages of Debian.
    container:
      image: node:26-bookworm
      options: --init
    timeout-minutes: ${{ inputs.all && 120 || 30 }}
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - name: Let git use the checkout, which belongs to the runner's user
        run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - if: matrix.stage == 'remote'
        name: Provide micromamba, with which .ci/run installs Helm and a control plane
        uses: mamba-org/setup-micromamba@v3
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      - run: .ci/run ${{ inputs.all && 'all' || '' }} "$STAGE"
        env:
          STAGE: ${{ matrix.stage }}

  readme:
    strategy:
      fail-fast: false
      matrix:
        os: [macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    defaults:
      run:
        shell: bash
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: npm ci
      # The runner ends the server with the job.
      - name: npm start
        run: |
          npm start -- --port 4321 &
          until curl --silent --fail --output "$RUNNER_TEMP/manual.html" http://127.0.0.1:4321/docs/; do
            kill -0 $!
            sleep 2
          done
          grep --quiet kubefold "$RUNNER_TEMP/manual.html"
      - run: npm test

  tarball:
    runs-on: ubuntu-latest
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: npm ci && npm pack
      - uses: actions/upload-artifact@v7
        with:
          name: tarball
          path: kubefold-*.tgz
          if-no-files-found: error

  smoke-test:
    needs: tarball
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
          sparse-checkout: scripts
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - uses: actions/download-artifact@v8
        with:
          name: tarball
      - run: node scripts/smoke-test.js kubefold-*.tgz
        shell: bash
