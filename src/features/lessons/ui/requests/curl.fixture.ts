/** Reads commands as a shell and curl do, without a socket. */
import { execFileSync } from 'node:child_process'
import { parseArgs } from 'node:util'

const PRINT_ARGUMENTS = `MARATHON=http://localhost; curl() { printf '%s\\0' "$@"; }`
const OPTIONS = { X: { type: 'string' }, H: { type: 'string' }, d: { type: 'string' } } as const

export function requestSentBy(command: string) {
  const output = execFileSync('sh', ['-c', `${PRINT_ARGUMENTS}; ${command}`], { encoding: 'utf8' })
  const args = output.split('\0').slice(0, -1)
  const { values, positionals: urls } = parseArgs({ args, options: OPTIONS, allowPositionals: true })
  const defaultType = values.d === undefined ? undefined : 'application/x-www-form-urlencoded'
  const type = values.H?.replace('Content-Type: ', '') ?? defaultType
  return { method: values.X ?? 'GET', urls, body: values.d ?? '', headers: { 'content-type': type } }
}
