/**
 * Builds the lanes (lifelines) of the Overview, the coarsest sequence diagram, and merges the lanes of two diagrams.
 * A lane's `role` is its kind of component, not a Mesos role, and `rows` counts the rows that touch it.
 */
import type { FeatureWords } from '#content/locales/words.ts'
import type { DiagramBody, DiagramRow, Lane } from './types.ts'
import type { LaneId } from '#narration/chapters/chapter.ts'
import type { LaneGroup } from '#facts/records/participants.ts'
import type { Scenario } from '#model/scenario/types.ts'
import { frameworkName } from '#narration/text/names.ts'

export type { Run } from '#facts/history/faults.ts'
export type DiagramWords = FeatureWords<'overview'>

/** One lane for each scheduler, and one each for the client, the master, all agents and all executors. */
export function overviewLanes(
  { t }: DiagramWords,
  frameworks: readonly Pick<Scenario['frameworks'][number], 'id' | 'kind'>[],
  rows: readonly DiagramRow[],
): readonly Lane[] {
  const touchedLanes = rows.flatMap(({ hops, lane }) => (lane ? [lane] : hops.flatMap(({ from, to }) => [from, to])))
  const laneOf = (id: LaneId, role: LaneGroup, name: string, framework: string | null = null): Lane => {
    const rowCount = touchedLanes.filter((lane) => lane === id).length
    return { id, name, program: id, programName: name, role, framework, component: id, rows: rowCount }
  }
  const hasClient =
    touchedLanes.includes('client') || frameworks.some(({ kind }) => kind === 'marathon' || kind === 'bcs')
  // In an imported log, the framework has the placeholder id `scheduler`.
  const nameOf = (id: string): string => (id === 'scheduler' ? t('lane.anyScheduler') : frameworkName(id))
  const isLargeRound = touchedLanes.includes('schedulers')
  const withOwnLane = frameworks.filter(({ id }) => !isLargeRound || touchedLanes.includes(`framework:${id}`))
  return [
    ...(hasClient ? [laneOf('client', 'client', t('lane.client'))] : []),
    ...(isLargeRound
      ? [laneOf('schedulers', 'scheduler', t('lane.shared.scheduler', { count: frameworks.length }))]
      : []),
    ...withOwnLane.map(({ id }) => laneOf(`framework:${id}`, 'scheduler', nameOf(id), id)),
    laneOf('master', 'master', t('lane.master')),
    laneOf('agents', 'agent', t('lane.agents')),
    laneOf('executors', 'executor', t('lane.executors')),
    ...(frameworks.some(({ kind }) => kind === 'bcs') ? [laneOf('daemons', 'executor', t('lane.daemons'))] : []),
  ]
}

interface OpenChapters {
  /** `plain` has all rows of a chapter, and `rows` those that are shown. */
  readonly open: readonly { readonly plain: DiagramBody; readonly rows: readonly DiagramRow[] }[]
}

/** A contest that shows one offer leaves out the client and the schedulers that have no row. */
export function incidentLanes(words: DiagramWords, { frameworks }: Scenario, { open }: OpenChapters): readonly Lane[] {
  const plainRows = open.flatMap(({ plain }) => plain.slice(0, plain.count))
  const lanes = overviewLanes(words, frameworks, plainRows)
  if (!open.some(({ rows }) => rows.some(({ fold }) => fold?.isRounds))) return lanes
  return lanes.filter(
    ({ id, role, rows }) => rows > 0 || (role !== 'client' && role !== 'scheduler' && id !== 'daemons'),
  )
}

/** The lanes of both runs of a comparison. The order of the runs does not matter, so both sides get the same lanes. */
export function mergedLanes(one: readonly Lane[], other: readonly Lane[]): readonly Lane[] {
  const sortKey = (lanes: readonly Lane[]): string => lanes.map(({ id }) => id).join()
  const [first, second] = sortKey(one) < sortKey(other) ? [one, other] : [other, one]
  const merged = [...first]
  // A lane that only the second list has goes right after its left neighbour there.
  let insertIndex = 0
  for (const lane of second) {
    const knownIndex = merged.findIndex(({ id }) => id === lane.id)
    if (knownIndex < 0) merged.splice(insertIndex, 0, lane)
    else merged[knownIndex] = { ...lane, rows: lane.rows + (merged[knownIndex] as Lane).rows }
    insertIndex = (knownIndex < 0 ? insertIndex : knownIndex) + 1
  }
  const roles: readonly LaneGroup[] = ['client', 'scheduler', 'master', 'agent', 'executor']
  return merged.toSorted((a, b) => roles.indexOf(a.role) - roles.indexOf(b.role))
}

/** A lane is the lifeline of a program (`Marathon`), or of one of its parts (`Marathon (driver)`). */
export function laneName(lanes: readonly Lane[], id: string): string {
  const lane = lanes.find((candidate) => candidate.id === id)
  const hasSiblingLanes = lanes.some((other) => other !== lane && other.program === lane?.program)
  return lane && hasSiblingLanes ? `${lane.programName} (${lane.name})` : (lane?.programName ?? id)
}
