import { existsSync } from 'node:fs'
import { availableParallelism } from 'node:os'
import { defineConfig } from '@playwright/test'
import { LAPTOP } from './e2e/pages/windows.ts'
import { PATIENCE } from './e2e/slow.ts'
import { requireChromium } from './tools/browser.mjs'

const args = [
  ...(process.getuid?.() === 0 ? ['--no-sandbox'] : []),
  '--disable-quic',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
  '--no-first-run',
  '--disable-dev-shm-usage',
]
const cores = availableParallelism()
// Playwright's workers load this file too, and inherit the variable, so the browser is searched only once.
const chromium = (process.env['E2E_CHROMIUM'] ||= await requireChromium())
const firefox = process.env['E2E_FIREFOX'] ?? (existsSync('/usr/bin/firefox-esr') ? '/usr/bin/firefox-esr' : undefined)

/** A separate port, so that a running `npm start` is not tested by mistake. */
const port = Number(process.env['E2E_PORT'] ?? 4273)
/** Folder of the built page. Parallel runs use separate ports, builds and results. */
const dist = process.env['E2E_DIST'] ?? 'dist'
const buildOptions = process.env['E2E_DIST'] ? `--logLevel warn --emptyOutDir --outDir ${dist}` : ''
const results = `test-results/${process.env['E2E_PORT'] ? `pw-${port}` : 'pw'}`

/** Builds and serves the page, and tests it by roles and names. Firefox is tested if Debian's firefox-esr is installed. */
export default defineConfig({
  testDir: 'e2e',
  // Node reads the TypeScript that the tests import from there three times as fast as Playwright's Babel.
  build: { external: ['**/src/**', '**/tools/**'] },
  // The tests in `webkit/` run in Vitest.
  testMatch: '*.spec.ts',
  outputDir: results,
  ...(process.env['SOAK'] ? {} : { grepInvert: /@nightly/ }),
  forbidOnly: Boolean(process.env['CI']),
  // A test that passes only at its retry is listed as flaky.
  retries: process.env['CI'] ? 1 : 0,
  fullyParallel: true,
  // A test keeps about two cores busy: the page and its simulation worker.
  workers: Math.min(cores, Math.max(2, Math.floor(cores / 2))),
  timeout: 60_000,
  // Generous timeouts for busy machines: speed is measured by `npm run bench`.
  expect: { timeout: 15_000 * PATIENCE },
  reporter: [
    [process.stdout.isTTY ? 'line' : 'list'],
    ['json', { outputFile: process.env['E2E_DIST'] ? `${results}.json` : 'test-results/e2e.json' }],
  ],
  use: {
    baseURL: `http://localhost:${port}`,
    viewport: LAPTOP,
    trace: 'on-first-retry',
    // The service worker fetches the whole page again, 5 s after it was opened. Tests about it allow it.
    serviceWorkers: 'block',
  },
  projects: [
    {
      name: 'chromium',
      use: { browserName: 'chromium', launchOptions: { executablePath: chromium, args } },
    },
    ...(firefox
      ? [
          {
            name: 'firefox',
            grep: /@everywhere/,
            use: {
              browserName: 'firefox' as const,
              channel: 'moz-firefox',
              launchOptions: { executablePath: firefox },
            },
          },
        ]
      : []),
  ],
  webServer: {
    // Vite's lock would refuse a parallel run, and one that follows another at once.
    command: `node tools/build.mjs ${buildOptions} && node node_modules/vite/bin/vite.js preview --config e2e/preview.config.ts --port ${port} --strictPort --bypass-lock --outDir ${dist}`,
    timeout: 300_000,
    url: `http://localhost:${port}`,
    reuseExistingServer: false,
  },
})
