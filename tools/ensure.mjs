// Plain Node without dependencies: runs before node_modules exists.
import { spawnSync } from 'node:child_process'
import { existsSync, readFileSync } from 'node:fs'
import path from 'node:path'

if (Number.parseInt(process.versions.node) < 26) {
  console.error(`Node ${process.versions.node} is too old: Mesoscope needs 26 or newer.`)
  process.exit(1)
}

export const root = path.dirname(import.meta.dirname)

function npm(args) {
  const cli = process.env.npm_execpath // set by npm itself: no npm.cmd or shell trouble on Windows
  const env = { ...process.env, npm_config_audit: 'false', npm_config_fund: 'false' }
  // During `npm install -g` of a Git URL, the outer command's settings would make this install a global one too.
  const inherited = /^npm_(?:lifecycle_|package_|config_(?:global|location)$)/i
  for (const key of Object.keys(env)) if (inherited.test(key)) delete env[key]
  const stdio = ['inherit', process.stderr, 'inherit']
  return cli && cli.endsWith('npm-cli.js')
    ? spawnSync(process.execPath, [cli, ...args], { cwd: root, stdio, env })
    : spawnSync('npm', args, { cwd: root, stdio, env, shell: process.platform === 'win32' })
}

function packagesOf(lockfile) {
  return JSON.parse(readFileSync(path.join(root, lockfile), 'utf8')).packages
}

/** Whether a package supports this machine: binary packages list their systems and processors. */
function isForHere({ os = [process.platform], cpu = [process.arch] }) {
  return os.includes(process.platform) && cpu.includes(process.arch)
}

/**
 * Whether node_modules contains the packages of the lockfile. Compares it with npm's own list of installed packages.
 */
export function isInstalled() {
  if (!existsSync(path.join(root, 'node_modules', '.package-lock.json'))) return false
  const installed = packagesOf('node_modules/.package-lock.json')
  return Object.entries(packagesOf('package-lock.json')).every(([where, wanted]) => {
    const found = installed[where]
    if (where === '' || (!found && wanted.optional)) return true
    return found?.version === wanted.version && found.integrity === wanted.integrity && isForHere(wanted)
  })
}

/** Installs the packages of the lockfile if they are missing; returns true if it did. */
export function ensureDeps() {
  if (isInstalled()) return false
  console.error('Installing dependencies (npm ci)…')
  // --include=dev: NODE_ENV=production or omit=dev in a user's npmrc would omit the build tools.
  // --ignore-scripts: `prepare` would build the whole package, while each caller builds only what it needs.
  const result = npm(['ci', '--include=dev', '--ignore-scripts', '--no-audit', '--no-fund'])
  if (result.status !== 0) {
    console.error('npm ci failed.')
    process.exit(result.status ?? 1)
  }
  return true
}

/** Runs node_modules/BIN with this Node, without the .bin shims. */
export function run(bin, args, options = {}) {
  return spawnSync(process.execPath, [path.join(root, 'node_modules', bin), ...args], {
    cwd: root,
    stdio: 'inherit',
    ...options,
  })
}

if (import.meta.main) ensureDeps()
