#!/usr/bin/env node
// The command `mesoscope`. The package brings the program built; a linked checkout builds it when its sources changed.
import { existsSync } from 'node:fs'
import path from 'node:path'
import { pathToFileURL } from 'node:url'

if (Number.parseInt(process.versions.node) < 26) {
  console.error(`Node ${process.versions.node} is too old: Mesoscope needs 26 or newer.`)
  process.exit(1)
}
const root = path.dirname(import.meta.dirname)
const checkout = path.join(root, 'tools', 'cli.mjs')
const program = existsSync(checkout)
  ? (await import(pathToFileURL(checkout).href)).builtCli()
  : path.join(root, 'lib', 'main.mjs')
const { main } = await import(pathToFileURL(program).href)
process.exitCode = await main(process.argv.slice(2), { cwd: process.cwd(), root, program: 'mesoscope' })
