name: Soak

on:
  schedule:
    - cron: '17 3 * * *' # each day has its own fuzz seeds
  workflow_dispatch:

permissions:
  contents: read

jobs:
  soak:
    runs-on: ubuntu-latest
    timeout-minutes: 120
    env:
      SOAK: '1'
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: 20
          cache: npm
      - name: Install Chinese fonts for the layout tests
        run: sudo apt-get update -qq && sudo apt-get install -qq --no-install-recommends fonts-noto-cjk
      - run: npm ci
      - run: .ci/run
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: test-results
          path: test-results
          retention-days: 7
