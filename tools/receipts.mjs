// `node tools/receipts.mjs`: checks that every receipt refers to a function in a real source file, and that
// docs/reference links to that file. Prints the incorrect ones, then 'N passed, N failed'.
import { readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { spawnSync } from 'node:child_process'
import { root } from './ensure.mjs'

const folder = path.join(root, 'docs', 'reference')
const pages = readdirSync(folder).map((file) => readFileSync(path.join(folder, file), 'utf8'))
const linked = new Set(
  pages.flatMap((text) => [...text.matchAll(/https:\/\/github\.com\/[^)#]+/g)].map(([url]) => url)),
)

/** The error in a receipt, or null. */
function fault(source, url) {
  const [file, line] = url.split('#')
  if (file === '') return `${source} is no known file`
  if (!linked.has(file)) return `no page of docs/reference links to ${file}`
  return line === undefined ? `no function is known in ${source}` : null
}

const args = [path.join(root, 'tools', 'mesoscope.mjs'), 'receipts']
const { stdout, status, stderr } = spawnSync(process.execPath, args, { encoding: 'utf8', maxBuffer: 2 ** 26 })
if (status !== 0) throw new Error(stderr)
const receipts = stdout.split('\n').filter((line) => line !== '')
let failed = 0
for (const line of receipts) {
  const [kind, name, source = '', , url = ''] = line.split('\t')
  const why = fault(source, url)
  if (why === null) continue
  failed += 1
  console.log(`FAIL ${kind} ${name}: ${why}`)
}
console.log(`${receipts.length - failed} passed, ${failed} failed`)
process.exitCode = failed === 0 && receipts.length > 0 ? 0 : 1
