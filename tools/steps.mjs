// Steps of `npm test` and `npm run check`. Steps may run in parallel: the output of each is printed as a whole when it
// ends.
import { spawn } from 'node:child_process'
import { getPriority, setPriority } from 'node:os'
import path from 'node:path'
import { root } from './ensure.mjs'

export const seconds = (since) => `${((Date.now() - since) / 1000).toFixed(1)} s`

/**
 * Runs a script of the project or of a package, given by its path from the root; resolves to whether it succeeded.
 * `show`: when its output is printed. `nice`: how much lower its priority is.
 */
export function step(name, script, args, { show = 'ended', env = process.env, nice = 0 } = {}) {
  const since = Date.now()
  const output = []
  const live = show === 'live'
  if (live) console.log(`\n== ${name}`)
  const child = spawn(process.execPath, [path.join(root, script), ...args], {
    cwd: root,
    env,
    stdio: live ? 'inherit' : ['ignore', 'pipe', 'pipe'],
  })
  if (nice > 0 && child.pid) setPriority(child.pid, Math.min(19, getPriority() + nice))
  child.stdout?.on('data', (bytes) => output.push(bytes))
  child.stderr?.on('data', (bytes) => output.push(bytes))
  return new Promise((resolve) => {
    child.on('error', (error) => output.push(Buffer.from(`${error.message}\n`)))
    child.on('close', (code) => {
      const text = Buffer.concat(output).toString().trimEnd()
      const silent = text === '' || live || (show === 'failed' && code === 0)
      if (!silent) console.log(`\n== ${name}\n${text}`)
      console.log(`[${name}] ${code === 0 ? 'passed' : 'FAILED'}, ${seconds(since)}`)
      resolve(code === 0)
    })
  })
}

/** Types, lint, format and unused code; they print only failures. */
export const statics = () => [
  step('types', 'tools/types.mjs', [], { show: 'failed' }),
  step('lint', 'node_modules/oxlint/bin/oxlint', [], { show: 'failed' }),
  step('unused', 'tools/unused.mjs', ['--no-progress'], { show: 'failed' }),
  step('format', 'node_modules/oxfmt/bin/oxfmt', ['--check', '{src,e2e,tools,bin}/**', '*.config.ts'], {
    show: 'failed',
  }),
]
