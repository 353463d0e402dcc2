// `npm run -s mesoscope -- COMMAND`: runs the command line program. File names are relative to the user's folder.
import path from 'node:path'
import { pathToFileURL } from 'node:url'
import { builtCli } from './cli.mjs'
import { root } from './ensure.mjs'
import { buildPage } from './page.mjs'
import { buildTemplate } from './standalone/build.mjs'

// `serve` builds the page, unless end-to-end tests name the folder of their own build.
const page = process.env.E2E_DIST ? { page: path.resolve(root, process.env.E2E_DIST) } : { buildPage, buildTemplate }
const { main } = await import(pathToFileURL(builtCli()).href)
process.exitCode = await main(process.argv.slice(2), { cwd: process.env.INIT_CWD ?? process.cwd(), root, ...page })
