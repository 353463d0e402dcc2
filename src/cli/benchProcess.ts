/** Measures the processor time and the most memory of a command in a new process. */
import { spawnSync } from 'node:child_process'
import path from 'node:path'
import { CliError } from './cliError.ts'

/** Makes a process write its use of resources to descriptor 3 when it exits. */
const USAGE_HOOK = `data:text/javascript,${encodeURIComponent(
  `import { writeSync } from 'node:fs'
  import { isMainThread } from 'node:worker_threads'
  if (isMainThread) process.on('exit', () => writeSync(3, JSON.stringify(process.resourceUsage())))`,
)}`

export function measureProgram(program: string, ...args: readonly string[]) {
  const { status, output } = spawnSync(process.execPath, ['--import', USAGE_HOOK, program, ...args], {
    stdio: ['ignore', 'pipe', 'pipe', 'pipe'],
    encoding: 'utf8',
    maxBuffer: 2 ** 30,
  })
  if (status !== 0) throw new CliError(`${args[0]} failed: ${output[2]}`)
  const { userCPUTime, systemCPUTime, maxRSS } = JSON.parse(output[3] ?? '') as NodeJS.ResourceUsage
  return { seconds: (userCPUTime + systemCPUTime) / 1e6, mib: maxRSS / 1024, output: output[1] ?? '' }
}

/** Builds a checkout's command, so that no measurement includes the build, and returns its path. */
export function builtProgram(checkout: string): string {
  const program = path.join(checkout, 'tools', 'mesoscope.mjs')
  measureProgram(program, '--version')
  return program
}
