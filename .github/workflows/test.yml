# Runs every part of `npm run test:all` (.ci/parts.ts), in parallel jobs.
name: Tests
on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:
  workflow_call:
permissions:
  contents: read
concurrency:
  group: tests-${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true
jobs:
  test:
    name: ${{ matrix.script }} on ${{ matrix.os }}
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest]
        script:
          - test
          - check
          - test:lint-languages
          - test:integration
          - test:languages
          - test:suites
          - test:challenges
          - test:challenge-mutants
          - test:katas
          - test:browser
          - test:other-browsers
          - test:browser-slow
          - test:benchmarks
        include:
          - { os: macos-latest, script: test }
          - { os: macos-latest, script: 'test:integration' }
          - { os: macos-latest, script: 'test:languages' }
          - { os: windows-latest, script: test }
          - { os: windows-latest, script: 'test:integration' }
          - { os: windows-latest, script: 'test:languages' }
    runs-on: ${{ matrix.os }}
    # Lockstep does not claim to work on these yet, so they do not hold up publishing.
    continue-on-error: ${{ matrix.os != 'ubuntu-latest' }}
    timeout-minutes: 45
    env:
      # One browser test and one benchmark need Go.
      TOOLCHAINS: ${{ endsWith(matrix.script, 'languages') || matrix.script == 'test:browser-slow' || matrix.script == 'test:benchmarks' }}
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v6
        with:
          node-version: 24
          cache: npm
      # The oldest versions that Lockstep supports.
      - if: env.TOOLCHAINS == 'true'
        uses: actions/setup-python@v6
        with:
          python-version: '3.10'
      - if: env.TOOLCHAINS == 'true'
        uses: actions/setup-go@v6
        with:
          go-version: ${{ matrix.os == 'ubuntu-latest' && '1.19' || 'stable' }}
          cache: false
      - if: matrix.script == 'test:lint-languages'
        run: |
          eval "$(grep '^[A-Z]*_VERSION=' .ci/toolchains)"
          pipx install "ruff==$RUFF_VERSION"
          pipx install "mypy==$MYPY_VERSION"
      - if: matrix.script == 'test:languages'
        shell: bash
        run: |
          eval "$(grep '^[A-Z]*_VERSION=' .ci/toolchains)"
          pipx install "pytest==$PYTEST_VERSION"
      # The runner has Firefox.
      - if: matrix.script == 'test:other-browsers'
        run: sudo apt-get update -qq && sudo apt-get install -qq -y webkit2gtk-driver xvfb
      - run: npm ci
      # On Linux, Chromium comes with `npm ci`.
      - if: runner.os != 'Linux' && matrix.script == 'test'
        run: npx playwright install chromium
      - run: npm run ${{ matrix.script }}
        env:
          REQUIRE_TOOLCHAINS: ${{ (env.TOOLCHAINS == 'true' || matrix.script == 'test:other-browsers') && '1' || '' }}
          LOCKSTEP_TRACE: '1'
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: failures-${{ strategy.job-index }}
          path: |
            .cache/e2e
            .cache/logs
          include-hidden-files: true
          if-no-files-found: ignore
          retention-days: 14
  webcontainer:
    name: diagnostics in a real WebContainer
    runs-on: ubuntu-latest
    # It depends on StackBlitz's servers, so its failure fails no run and does not prevent publishing.
    continue-on-error: true
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v6
        with:
          node-version: 24
          cache: npm
      - run: npm ci
      - run: node e2e/support/diagnostics.ts stackblitz
        timeout-minutes: 20
