// `npm run e2e -- ARGS`: builds the page and runs only the browser tests. E2E_DIST and E2E_PORT set its folder and port.
import { requireChromium } from './browser.mjs'
import { ensureDeps, run } from './ensure.mjs'
import { buildPage } from './page.mjs'

ensureDeps()
const env = { ...process.env, E2E_CHROMIUM: await requireChromium() }
if (env.E2E_DIST === undefined) buildPage()
else {
  const build = run('vite/bin/vite.js', ['build', '--logLevel', 'warn', '--emptyOutDir', '--outDir', env.E2E_DIST])
  if (build.status !== 0) process.exit(1)
}
const args = ['test', '--config', 'e2e/playwright.config.ts', ...process.argv.slice(2)]
process.exit(run('@playwright/test/cli.js', args, { env }).status ?? 1)
