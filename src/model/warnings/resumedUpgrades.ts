/**
 * Finds the upgrades that Marathon resumes after a restart, and in which a real Marathon 1.11 would count each instance
 * that has passed a Mesos health check, ready or not. Source: Instance.scala, consideredHealthy.
 */
import { asObjects, listOf } from '#base/json.ts'
import type { JsonDocument, ScenarioDocument } from '../scenario/document.ts'
import type { RecordColumns } from '../trace/readable.ts'
import { listDefinitions, submittedDefinitions } from '../import/members.ts'

/** The state machine of an upgrade, with the ids of its Marathon and its app. */
const UPGRADE_MACHINE = /^([^/~]+)(?:~\d+)?\/replace:(.+)$/

function hasMesosCheck({ healthChecks }: JsonDocument): boolean {
  return asObjects(healthChecks).some(({ protocol }) => /^(?:COMMAND|MESOS_)/i.test(String(protocol)))
}

const hasReadinessCheck = (app: JsonDocument): boolean => listOf(app, 'readinessChecks').length > 0

/** `FRAMEWORK APP` for each app that has both kinds of checks at some time, unless its Marathon has the bug. */
function appsAtRisk(document: ScenarioDocument): ReadonlySet<string> {
  const found = new Set<string>()
  for (const framework of document.frameworks) {
    if (framework.kind !== 'marathon' || framework.asImplemented) continue
    const definitions = [...listDefinitions(framework.apps ?? []), ...submittedDefinitions(document, framework.id)]
    const withMesosCheck = new Set(definitions.filter((one) => hasMesosCheck(one.document)).map(({ id }) => id))
    for (const { id, document: app } of definitions)
      if (hasReadinessCheck(app) && withMesosCheck.has(id)) found.add(`${framework.id} ${id}`)
  }
  return found
}

export class ResumedUpgrades {
  readonly #atRisk: ReadonlySet<string>
  /** The upgrades that have begun and not ended. The end of Marathon's process leaves no record of them. */
  readonly #unfinished = new Set<string>()

  constructor(document: ScenarioDocument) {
    this.#atRisk = appsAtRisk(document)
  }

  get isWatching(): boolean {
    return this.#atRisk.size > 0
  }

  /** Call when a Marathon starts without its store: it resumes nothing. */
  forget(): void {
    this.#unfinished.clear()
  }

  /** Reads the `state` record `i`. Returns the app's id if the record resumes its upgrade, else null. */
  read(trace: RecordColumns, i: number): string | null {
    const begins = trace.newStateAt(i) === 'replacing'
    if (!begins && trace.oldStateAt(i) !== 'replacing') return null
    const [, framework, app = ''] = UPGRADE_MACHINE.exec(trace.machineAt(i)) ?? []
    const key = `${framework} ${app}`
    if (!this.#atRisk.has(key)) return null
    const isResumed = begins && this.#unfinished.has(key)
    if (begins) this.#unfinished.add(key)
    else this.#unfinished.delete(key)
    return isResumed ? app : null
  }
}
