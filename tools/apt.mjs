// Installs Debian packages for the browser tests.
import { spawnSync } from 'node:child_process'
import { existsSync, readFileSync } from 'node:fs'

const osRelease = existsSync('/etc/os-release') ? readFileSync('/etc/os-release', 'utf8') : ''
// Ubuntu does not count: its browser packages install snaps, which do not run in a container.
export const isDebian = /^ID(_LIKE)?=.*debian/m.test(osRelease) && !/ubuntu/i.test(osRelease)
export const isRoot = process.getuid?.() === 0

/** Why packages cannot be installed here, or null if they can. */
export function aptObstacle() {
  if (process.env.E2E_APT === '0') return 'E2E_APT=0 forbids apt-get'
  if (!isDebian) return 'this system is not Debian'
  return isRoot ? null : 'apt-get needs root'
}

/** @param {string[]} args */
function aptGet(args) {
  spawnSync('apt-get', ['-qq', '-o', 'DPkg::Lock::Timeout=300', ...args], {
    stdio: ['ignore', 'ignore', 'inherit'],
    env: { ...process.env, DEBIAN_FRONTEND: 'noninteractive' },
  })
}

let isUpdated = false

/**
 * Prints apt-get's errors, but does not throw: the caller looks for the programs afterwards.
 * @param {readonly string[]} packages
 */
export function aptInstall(packages) {
  if (!isUpdated) aptGet(['update'])
  isUpdated = true
  aptGet(['-y', 'install', '--no-install-recommends', ...packages])
}
