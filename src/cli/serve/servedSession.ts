/**
 * Creates or resumes the live cluster of `serve`. Its session (the scenario plus all later changes) is saved
 * continuously to the file of `--state`. Without that option it is saved to a new file when the server stops.
 */
import { existsSync, mkdirSync, mkdtempSync, realpathSync, statSync } from 'node:fs'
import { homedir, tmpdir } from 'node:os'
import path from 'node:path'
import type { Result } from '#base/result.ts'
import { Cluster, type SavedCluster } from '#live/cluster.ts'
import type { ParseIssue } from '#model/scenario/types.ts'
import { CliError } from '../cliError.ts'
import { type CliContext, readBytes } from '../io.ts'
import { takeLock } from './lock.ts'
import { type InitialScenario, loadInitialScenario } from './initialScenario.ts'
import { isSameScenario } from './sameScenario.ts'
import { StateFile } from './stateFile.ts'
import { parseState } from './stateFormat.ts'

export interface ServedSession {
  readonly cluster: Cluster
  readonly initial: InitialScenario
  readonly isResumed: boolean
  /** Saves what has changed. Returns the reason if that fails, else null. */
  readonly save: () => string | null
  /** Saves the session for the last time. Returns the file that resumes it, or null if there is nothing to resume. */
  readonly close: () => string | null
}

const REASONS: Readonly<Record<string, string>> = {
  ENOENT: 'its folder does not exist',
  EACCES: 'this user may not write there',
  EROFS: 'the file system is read-only',
  ENOSPC: 'the disk is full',
}

function cannotWrite(name: string, error: unknown): string {
  const { code = '', message } = error as NodeJS.ErrnoException
  return `${name} cannot be written: ${REASONS[code] ?? message}`
}

function clusterOrThrow(result: Result<Cluster, readonly ParseIssue[]>, heading: readonly string[] = []): Cluster {
  if (result.ok) return result.value
  throw new CliError([...heading, ...result.error.map((issue) => `${issue.path}: ${issue.message}`)])
}

/** Folders for a session without `--state`, best first. The second one lasts only until the machine restarts. */
const FOLDERS: readonly (() => string)[] = [
  () => {
    const folder = path.join(process.env['XDG_STATE_HOME'] || path.join(homedir(), '.local', 'state'), 'mesoscope')
    mkdirSync(folder, { recursive: true, mode: 0o700 })
    return folder
  },
  () => mkdtempSync(path.join(tmpdir(), 'mesoscope-')),
]

function saveToNewFile(saved: SavedCluster): string {
  const name = `session-${new Date().toISOString().slice(0, 19).replaceAll(':', '')}-${process.pid}.jsonl`
  let failure: unknown
  for (const folder of FOLDERS) {
    try {
      const file = new StateFile(path.join(folder(), name))
      file.save(saved)
      file.close()
      return file.path
    } catch (error) {
      failure = error
    }
  }
  throw new CliError(cannotWrite('The session', failure))
}

/** A new cluster that is saved only when it is closed, and only if it was changed. `inputs` name its scenario. */
export async function sessionInMemory(
  inputs: readonly string[],
  context: CliContext,
  speed = 1,
): Promise<ServedSession> {
  const initial = await loadInitialScenario(inputs, context)
  const cluster = clusterOrThrow(Cluster.of(initial.document, speed))
  const close = () => {
    const { saved } = cluster
    const wasScenarioReplaced = saved.startScenario !== saved.originalScenario
    return saved.changes.length > 0 || wasScenarioReplaced ? saveToNewFile(saved) : null
  }
  return { cluster, initial, isResumed: false, save: () => null, close }
}

async function resumeSession(name: string, inputs: readonly string[], context: CliContext, speed?: number) {
  const saved = parseState(Buffer.from(readBytes(context, name)))
  if (!saved.ok) throw new CliError(`${name} ${saved.error}. It was left unchanged; name another file to start anew.`)
  const { originalScenario, startScenario } = saved.value // They differ after a reset to another scenario.
  const requested = inputs.length > 0 ? await loadInitialScenario(inputs, context) : null
  if (requested && !isSameScenario(requested.document, originalScenario))
    throw new CliError(`${name} holds a session of another scenario: leave out ${inputs.join(' ')} to resume it`)
  const hours = saved.value.now / 3_600_000
  if (hours >= 1) console.error(`Replaying ${hours.toFixed(1)} hours of ${name}…`)
  const result = Cluster.resume({ ...saved.value, speed: speed ?? saved.value.speed })
  const cluster = clusterOrThrow(result, [`${name} holds an invalid session, and was left unchanged:`])
  return { cluster, initial: { document: startScenario, fragment: '', isLiveShown: true }, isResumed: true }
}

/** The cluster of a state file, or a new one if the file is missing or empty. `speed` overrides the saved one. */
export async function sessionInFile(
  name: string,
  inputs: readonly string[],
  context: CliContext,
  speed?: number,
): Promise<ServedSession> {
  const given = path.resolve(context.cwd, name)
  const stats = existsSync(given) ? statSync(given) : null
  if (stats && !stats.isFile()) throw new CliError(`--state: ${name} is not a regular file`)
  const file = new StateFile(stats ? realpathSync(given) : given)
  const lockFile = `${file.path}.lock`
  const lock = await takeLock(lockFile).catch((error: unknown) => {
    throw new CliError(cannotWrite(name, error))
  })
  if (!lock.ok)
    throw new CliError(
      `${name} is in use by process ${lock.error.ownerPid}. If that is no Mesoscope server, delete ${lockFile}`,
    )
  const unlock = lock.value
  try {
    const opening =
      stats && stats.size > 0 ? resumeSession(name, inputs, context, speed) : sessionInMemory(inputs, context, speed)
    const { cluster, initial, isResumed } = await opening
    const save = () => {
      try {
        file.save(cluster.saved)
        return null
      } catch (error) {
        return cannotWrite(name, error)
      }
    }
    const close = () => {
      const failure = save()
      file.close()
      unlock()
      return failure === null ? name : saveToNewFile(cluster.saved)
    }
    const failure = save()
    if (failure !== null) throw new CliError(failure)
    return { cluster, initial, isResumed, save, close }
  } catch (error) {
    unlock()
    throw error
  }
}
