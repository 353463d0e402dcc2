// Finds a Chromium for tests or installs one. Tried in this order: environment variable, Playwright's own, the
// system's, Debian's package (as root, unless E2E_APT=0), and Playwright's download.
import { spawnSync } from 'node:child_process'
import { accessSync, constants, existsSync } from 'node:fs'
import path from 'node:path'
import { aptInstall, aptObstacle, isDebian, isRoot } from './apt.mjs'
import { run } from './ensure.mjs'

function works(file) {
  try {
    accessSync(file, constants.X_OK)
    return spawnSync(file, ['--version'], { timeout: 20000 }).status === 0 ? file : undefined
  } catch {
    return undefined
  }
}

function onPath(name) {
  return (process.env.PATH ?? '')
    .split(path.delimiter)
    .map((folder) => path.join(folder, name))
    .find((file) => existsSync(file))
}

const MAC = [
  '/Applications/Google Chrome.app/Contents/MacOS/Google Chrome',
  '/Applications/Chromium.app/Contents/MacOS/Chromium',
  '/Applications/Microsoft Edge.app/Contents/MacOS/Microsoft Edge',
]
/** Chromium without a user interface, in which a test page needs a quarter of the time. */
/** Chinese, and the two Latin fonts that `font.spec.ts` compares. */
const FONTS = ['fonts-noto-cjk', 'fonts-dejavu-core', 'fonts-liberation']
const SHELL = 'chromium-headless-shell'
const isSeen = process.argv.some((word) => /^--(headed|ui|debug)$/.test(word))
const LINUX = [
  ...(isSeen ? [] : [SHELL]),
  'google-chrome-stable',
  'google-chrome',
  'chromium',
  'chromium-browser',
  'microsoft-edge',
]

function windows() {
  return [process.env.PROGRAMFILES, process.env['PROGRAMFILES(X86)'], process.env.LOCALAPPDATA]
    .filter(Boolean)
    .flatMap((d) => [`${d}\\Google\\Chrome\\Application\\chrome.exe`, `${d}\\Microsoft\\Edge\\Application\\msedge.exe`])
    .filter((file) => existsSync(file))
}

function system() {
  if (process.platform === 'win32') return windows()[0]
  const list = process.platform === 'darwin' ? MAC : LINUX.map(onPath).filter(Boolean)
  return list.map(works).find(Boolean)
}

async function managed() {
  const { chromium } = await import('playwright-core')
  const file = chromium.executablePath()
  return existsSync(file) ? file : undefined
}

function fromEnvironment() {
  for (const name of ['E2E_CHROMIUM', 'PLAYWRIGHT_CHROMIUM_EXECUTABLE_PATH', 'CHROME_PATH']) {
    const file = process.env[name]
    if (!file) continue
    if (works(file)) return { path: file, how: name }
    console.warn(`${name}=${file} does not run; looking further.`)
  }
  return undefined
}

async function download() {
  process.stdout.write('No browser found; downloading Playwright’s Chromium… ')
  const env = { ...process.env, PLAYWRIGHT_DOWNLOAD_CONNECTION_TIMEOUT: '8000' }
  const result = run('playwright-core/cli.js', ['install', 'chromium'], { timeout: 300000, env, stdio: 'ignore' })
  console.log(result.status === 0 ? 'done.' : 'failed (`npx playwright install chromium` shows why).')
  return result.status === 0 ? managed() : undefined
}

/** Installs the distribution's package and the fonts, on Debian as root. */
function debian() {
  if (aptObstacle() !== null) return undefined
  console.log('No browser found; installing Debian’s Chromium and fonts with apt-get (E2E_APT=0 forbids this).')
  // Older Debian releases have only the complete browser.
  for (const name of isSeen ? ['chromium'] : [SHELL, 'chromium']) {
    aptInstall([name, ...FONTS])
    const found = system()
    if (found) return found
  }
  return undefined
}

const INSTALL_COMMAND = isDebian
  ? `${isRoot ? '' : 'sudo '}apt-get install chromium ${FONTS.join(' ')}`
  : 'npx playwright install --with-deps chromium'

export const NO_BROWSER = `The browser tests need Chromium or Chrome. To install it, run:\n  ${INSTALL_COMMAND}`

/** `{ path, how }` of a working browser, or null. */
export async function findChromium() {
  const given = fromEnvironment()
  if (given) return given
  const ways = [
    ['playwright-managed', managed],
    ['system', system],
    // Before the download, which has no Chinese font.
    ['apt-get', debian],
    ['playwright install', download],
  ]
  for (const [how, find] of ways) {
    const file = await find()
    if (file) return { path: file, how }
  }
  return null
}

/** Path of a working browser; exits with a message if there is none. */
export async function requireChromium() {
  const browser = await findChromium()
  if (browser) return browser.path
  console.error(NO_BROWSER)
  process.exit(1)
}
