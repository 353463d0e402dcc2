name: Soak

on:
  schedule:
    - cron: '17 3 * * *'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  soak:
    runs-on: ubuntu-latest
    container:
      image: node:26-bookworm
      options: --init --ipc=host
    timeout-minutes: 180
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3]
    env:
      SOAK: '1'
    steps:
      - uses: actions/checkout@v5
      - uses: ./.github/actions/setup-debian
      - name: Choose today's seed
        # Random cluster k has this seed plus k, so each day takes its own block of 1,000.
        run: echo "PROPERTY_SEED=$(($(date +%s) / 86400 * 1000))" | tee -a "$GITHUB_ENV" "$GITHUB_STEP_SUMMARY"
      - run: .ci/run
        timeout-minutes: 120
        env:
          SHARD: ${{ matrix.shard }}/${{ strategy.job-total }}
          # The tests of sentences and causes keep their fixed seeds here. The job below gives them today's.
          RUN_SEED: '1'
          # Each browser test gets a new tab, so that no test depends on what a reused tab has cached.
          E2E_REUSE: '0'
      - name: Check that today's runs end and resume correctly
        if: ${{ !cancelled() && matrix.shard == 1 }}
        run: npx vitest run --mode all src/verification/truth/runEnd.test.ts src/narration/chapters/resume.test.ts
      - name: Run today's random clusters
        if: ${{ !cancelled() && matrix.shard == 2 }}
        # Below 1,000 runs, a message that happens to be rare does not fail the command.
        run: npm run -s mesoscope -- fuzz --runs 999 --seed "$PROPERTY_SEED"
      - uses: actions/upload-artifact@v7
        if: failure() || hashFiles('test-results/**/trace.zip') != ''
        with:
          name: test-results-${{ matrix.shard }}
          path: test-results
          retention-days: 7

  narration:
    runs-on: ubuntu-latest
    container:
      image: node:26-bookworm
      options: --init
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v5
      - run: git config --global --add safe.directory '*' && npm ci
      - name: Choose today's seed
        run: echo "PROPERTY_SEED=$(($(date +%s) / 86400 * 1000))" | tee -a "$GITHUB_ENV" "$GITHUB_STEP_SUMMARY"
      - run: npm run -s narration
      - name: List the wrong cases
        if: ${{ !cancelled() }}
        run: cat test-results/narration/report.txt >> "$GITHUB_STEP_SUMMARY"
      - uses: actions/upload-artifact@v7
        if: ${{ !cancelled() }}
        with:
          name: narration
          path: test-results/narration
          retention-days: 30
