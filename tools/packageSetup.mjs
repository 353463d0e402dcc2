// Global setup of the package tests: builds everything once, so that tests in parallel never build at the same time.
import { execFileSync } from 'node:child_process'
import { root } from './ensure.mjs'

export function setup() {
  // Vitest sets NODE_ENV=test, which would build React's development version into the page.
  const { NODE_ENV: _mode, ...env } = process.env
  for (const args of [['tools/pack.mjs'], ['tools/mesoscope.mjs', '--version']])
    execFileSync(process.execPath, args, { cwd: root, env, stdio: ['ignore', 'ignore', 'inherit'] })
}
