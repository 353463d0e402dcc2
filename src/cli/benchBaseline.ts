/** Measures another commit beside this checkout, for `bench --baseline`. */
import { spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, cpSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { type BenchRow, parseRows } from './bench.ts'
import { CliError } from './cliError.ts'
import { builtProgram, measureProgram } from './benchProcess.ts'

function git(cwd: string, ...args: string[]): string | null {
  const { status, stdout } = spawnSync('git', args, { cwd, encoding: 'utf8' })
  return status === 0 ? stdout.trim() : null
}

/** The lockfile's packages, without the project's own entry, whose version changes with each release. */
function dependenciesOf(checkout: string): string {
  const { packages } = JSON.parse(readFileSync(path.join(checkout, 'package-lock.json'), 'utf8')) as {
    packages: object
  }
  return JSON.stringify({ ...packages, '': null })
}

/** Links the installed packages into a checkout with the same dependencies. Any other checkout installs its own. */
function sharePackages(root: string, checkout: string): void {
  if (dependenciesOf(root) !== dependenciesOf(checkout)) return
  const [from, to] = [path.join(root, 'node_modules'), path.join(checkout, 'node_modules')]
  mkdirSync(to)
  cpSync(path.join(from, '.package-lock.json'), path.join(to, '.package-lock.json'))
  // The other names with a dot are build caches, which must not be shared, and `.bin`, which no benchmark uses.
  for (const name of readdirSync(from).filter((entry) => !entry.startsWith('.')))
    symlinkSync(path.join(from, name), path.join(to, name), 'junction')
}

/** Calls `work` with a temporary checkout of a commit, branch or tag. */
export async function withCheckout(root: string, ref: string, work: (folder: string) => Promise<void>): Promise<void> {
  const commit = git(root, 'rev-parse', '--verify', '--quiet', '--end-of-options', `${ref}^{commit}`)
  if (commit === null) throw new CliError(`--baseline: '${ref}' is not a commit, branch or tag of this repository`)
  const folder = mkdtempSync(path.join(tmpdir(), 'mesoscope-baseline-'))
  try {
    const cloned = git(root, 'clone', '--shared', '--no-checkout', '.', folder) !== null
    if (!cloned || git(folder, 'checkout', '--detach', commit) === null)
      throw new CliError(`--baseline: Git could not check out '${ref}'`)
    sharePackages(root, folder)
    await work(folder)
  } finally {
    rmSync(folder, { recursive: true, force: true })
  }
}

/** Runs one part in a new process, so that both sides start with the same heap. No rows if the checkout lacks it. */
export function measureIn(checkout: string, part: string): readonly BenchRow[] {
  try {
    const { seconds, output } = measureProgram(builtProgram(checkout), 'bench', part, '--json')
    return [...parseRows(output), { bench: part, case: 'benchmark process: processor time', unit: 's', value: seconds }]
  } catch (error) {
    if (!(error instanceof CliError)) throw error
    if (error.message.includes('there is no such benchmark')) return []
    throw new CliError([`${part}: the benchmark failed in ${checkout}`, ...error.message.split('\n').slice(-10)], 1)
  }
}
