/** Finds the Marathon frameworks in a master's saved state, and assigns each imported app definition to one of them. */
import { sameJson } from '#base/json.ts'
import { matchesPathSchema, parsePodTaskId, parseTaskId } from '../../marathon/ids.ts'
import type { JsonDocument } from '../../scenario/document.ts'
import type { Notes } from '../note.ts'
import type { DumpedFramework } from './read.ts'

/** Documents of apps and pods by id. */
export type SavedApps = ReadonlyMap<string, JsonDocument>

export interface MarathonResponses {
  /** One entry for each file, from `/v2/apps`, `/v2/pods`, `/v2/groups` or `/v2/queue`. Later files take precedence. */
  readonly apps: readonly SavedApps[]
  /** Framework ids from `/v2/info`. */
  readonly frameworkIds: readonly string[]
}

interface Marathon {
  readonly framework: DumpedFramework
  /** Ids of the apps that have tasks. */
  readonly running: ReadonlySet<string>
  readonly apps: Map<string, JsonDocument>
}

function appOf(taskId: string): string | null {
  const app = (parseTaskId(taskId) ?? parsePodTaskId(taskId))?.app
  return app !== undefined && matchesPathSchema(app) ? app : null
}

/** A framework is a Marathon if all task ids have Marathon's format, and its name, id or a saved app confirms it. */
function asMarathon(framework: DumpedFramework, saved: MarathonResponses): Marathon | null {
  const { id, name, tasks } = framework
  if (!tasks.every((task) => appOf(task.id) !== null)) return null
  const running = new Set(tasks.flatMap((task) => appOf(task.id) ?? []))
  const runsSavedApp = (): boolean => saved.apps.some((apps) => [...apps.keys()].some((app) => running.has(app)))
  const isKnown = /marathon/i.test(name) || saved.frameworkIds.includes(id) || runsSavedApp()
  return isKnown ? { framework, running, apps: new Map() } : null
}

/** The Marathon that a file was saved from: it runs most of the file's apps, and fewest others. */
function sourceOf(apps: SavedApps, marathons: readonly Marathon[], saved: MarathonResponses): Marathon | undefined {
  const scored = marathons.map((marathon) => {
    const { framework, running } = marathon
    const shared = [...apps.keys()].filter((id) => running.has(id)).length
    // Breaks ties: a framework id from `/v2/info` outweighs the default name.
    const identityScore = Number(saved.frameworkIds.includes(framework.id)) * 2 + Number(framework.name === 'marathon')
    return { marathon, shared, coverage: shared / (running.size || 1), identityScore }
  })
  scored.sort((a, b) => b.shared - a.shared || b.coverage - a.coverage || b.identityScore - a.identityScore)
  return scored[0]?.marathon
}

/** The saved apps of each Marathon. Other frameworks have no entry. */
export function appsByMarathon(
  frameworks: readonly DumpedFramework[],
  saved: MarathonResponses,
  notes: Notes,
): ReadonlyMap<DumpedFramework, SavedApps> {
  const marathons = frameworks.flatMap((framework) => asMarathon(framework, saved) ?? [])
  for (const apps of saved.apps) {
    const source = sourceOf(apps, marathons, saved)
    for (const [id, app] of apps) {
      // Prefer a Marathon that runs the app, the file's source first.
      const owner = [source, ...marathons].find((marathon) => marathon?.running.has(id)) ?? source
      if (!owner) notes.add('noMarathon', id)
      else if (marathons.length > 1 && !owner.running.has(id))
        notes.add('marathonGuessed', `${id} (${owner.framework.name})`)
      const earlier = owner?.apps.get(id)
      if (earlier && !sameJson(earlier, app)) notes.add('appRepeated', id)
      owner?.apps.set(id, app)
    }
  }
  return new Map(marathons.map(({ framework, apps }) => [framework, apps]))
}
