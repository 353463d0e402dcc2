// Firefox and WebKit for the browser tests. `node tools/otherBrowsers.mjs` installs the missing ones, as root on Debian.
// Its standard output has one line for each browser that it could not install; `.ci/run` repeats those at its end.
import { existsSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { aptInstall, aptObstacle } from './apt.mjs'

const BROWSERS = [
  { name: 'Firefox', programs: ['/usr/bin/firefox-esr'], packages: ['firefox-esr'] },
  { name: 'WebKit', programs: ['/usr/bin/WebKitWebDriver', '/usr/bin/Xvfb'], packages: ['webkit2gtk-driver', 'xvfb'] },
]

export function missingBrowsers() {
  return BROWSERS.filter(({ programs }) => !programs.every((file) => existsSync(file)))
}

function installBrowsers() {
  const obstacle = aptObstacle()
  // One call for each browser, so that a package that fails does not keep the other browser out.
  for (const { name, packages } of obstacle === null ? missingBrowsers() : []) {
    console.error(`Installing Debian’s ${name} with apt-get (E2E_APT=0 forbids this).`)
    aptInstall(packages)
  }
  for (const { name, packages } of missingBrowsers())
    console.log(`${name}: could not install Debian's ${packages.join(' and ')}: ${obstacle ?? 'apt-get failed'}`)
}

if (process.argv[1] === fileURLToPath(import.meta.url)) installBrowsers()
