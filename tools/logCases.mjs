// `node tools/logCases.mjs FOLDER…`: compares `mesoscope logs` with the expected.json of each folder of real logs. The
// last line is `N passed, N failed`.
import { execFileSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import path from 'node:path'
import { root } from './ensure.mjs'

const command = path.join(root, 'tools', 'mesoscope.mjs')
const counts = { passed: 0, failed: 0 }

function differences(file, wanted) {
  const found = JSON.parse(
    execFileSync(process.execPath, [command, 'logs', file, '--format', 'json'], { encoding: 'utf8' }),
  )
  const states = ({ tasks }) =>
    JSON.stringify(
      Object.keys(tasks)
        .toSorted()
        .map((id) => [id, tasks[id].states, tasks[id].last]),
    )
  const isCited = wanted.cause === null || found.evidenceLines.some((line) => wanted.evidenceLines.includes(line))
  return [
    ...(states(found) === states(wanted) ? [] : [`tasks ${states(found)}`]),
    ...(found.cause === wanted.cause ? [] : [`cause ${found.cause}`]),
    ...(isCited ? [] : [`evidence ${found.evidenceLines.join()}`]),
  ]
}

for (const folder of process.argv.slice(2)) {
  for (const [name, wanted] of Object.entries(JSON.parse(readFileSync(path.join(folder, 'expected.json'), 'utf8')))) {
    const wrong = differences(path.resolve(folder, name), wanted)
    console.log(wrong.length === 0 ? `ok ${name}` : `FAIL ${name}: ${wrong.join('; ')}`)
    counts[wrong.length === 0 ? 'passed' : 'failed'] += 1
  }
}
console.log(`${counts.passed} passed, ${counts.failed} failed`)
process.exitCode = counts.failed > 0 ? 1 : 0
