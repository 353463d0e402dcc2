// `npm start`: installs missing packages, builds, serves, and prints the address. PORT sets the port.
import { pathToFileURL } from 'node:url'
import { builtCli } from './cli.mjs'
import { ensureDeps, root } from './ensure.mjs'
import { buildPage } from './page.mjs'
import { buildTemplate } from './standalone/build.mjs'

const startedMs = Date.now()
ensureDeps()
buildPage()
const { main } = await import(pathToFileURL(builtCli()).href)
// HOST is ignored: Conda and some shells export it, and the live cluster has no password. Use `--host`.
const { PORT } = process.env
const options = [...(PORT ? ['--port', PORT] : []), ...process.argv.slice(2)]
process.exitCode = await main(['serve', ...options], { cwd: root, root, startedMs, buildTemplate })
