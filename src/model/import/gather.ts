/**
 * Combines the files that the user imports into one scenario. If they include a dump (the saved state of a Mesos
 * master), the scenario rebuilds that cluster. Otherwise it submits the files' apps to a default DC/OS cluster.
 *
 * `recognise.ts` has already put the kind and content of each file into its `found`. `notes.add(code, subject)`
 * collects remarks for the user about a file or an app; the code selects the sentence (`note.ts`).
 */
import { sameJson } from '#base/json.ts'
import { canonicalPath } from '../marathon/ids.ts'
import type { JsonDocument } from '../scenario/document.ts'
import { withoutStatusFields } from './apps.ts'
import { BCS_CLUSTER, DCOS_CLUSTER, dcosClusterOf } from './dcos.ts'
import { scenarioFromDump } from './dump/document.ts'
import type { SavedApps } from './dump/savedApps.ts'
import type { DumpedCluster } from './dump/read.ts'
import { textAt } from './dump/values.ts'
import { declineReasons, delaySecondsLeft, queueEntries, queuedRunSpec, withEvidence } from './evidence.ts'
import { roleInInfo, withMarathonInfo } from './marathonInfo.ts'
import { Notes } from './note.ts'
import { offeredAgents } from './offeredAgents.ts'
import { processesIn, withProcesses } from './processes.ts'
import type { RecognisedFile } from './recognise.ts'
import {
  type Submit,
  appsOfSubmit,
  lastVersions,
  noteGroupDependencies,
  podsOf,
  submitOf,
  submitsOf,
  withSubmits,
} from './submits.ts'
import { responsesOfKind, clusterIn, listsFrameworks, rolesIn, withMarathon } from './masterResponses.ts'

const idOf = (app: JsonDocument): string => canonicalPath(textAt(app, 'id'))

/** Combined scenario, or null if no document is a cluster, an app, a pod, a group or a BCS process. */
export function scenarioFromFiles(files: readonly RecognisedFile[], notes = new Notes()) {
  const cluster = clusterIn(files, notes)
  for (const file of files) noteIfIgnored(file, notes)
  const waiting = waitingApps(files, notes)
  const withApps = cluster ? rebuildCluster(cluster, files, waiting, notes) : submitToNewCluster(files, waiting, notes)
  const processes = processesIn(files)
  const document = processes.length > 0 ? withProcesses(withApps ?? BCS_CLUSTER, processes) : withApps
  if (!document) return null
  // Evidence is what the real Marathon reported about an app: its last task failure and its unused offers.
  return { document: withEvidence(withMarathonInfo(document, files, notes), files, notes), notes }
}

/** Tells the user if a file is ignored: it has another tool's format, is a recorded simulation run, or is not JSON. */
function noteIfIgnored({ name, found }: RecognisedFile, notes: Notes): void {
  if (podsOf(found).length > 0) return // Marathon pods have the kind `foreign`, but are imported.
  if (found.kind === 'foreign' && found.what === 'dumpEntry') notes.add('dumpEntry', name)
  else if (found.kind === 'foreign' || found.kind === 'unknown') notes.add('foreign', name)
  else if (found.kind === 'run') notes.add('run', name)
  else if (found.kind === 'notJson') notes.add('notJson', `${name} (${found.fault})`)
}

function rebuildCluster(cluster: DumpedCluster, files: readonly RecognisedFile[], waiting: SavedApps, notes: Notes) {
  if (cluster.agents.length === 0)
    for (const { name, found } of files) if (found.kind === 'cluster') notes.add('noAgents', name)
  const appsByFile = files.map((file) => savedApps(file, notes)).filter(({ size }) => size > 0)
  const onlyInQueue = new Map([...waiting].filter(([id]) => !appsByFile.some((ofFile) => ofFile.has(id))))
  // The apps stay grouped by file, because each file may come from another Marathon. Later files take precedence.
  const apps = [onlyInQueue, ...appsByFile]
  // Marathon's `/v2/info` has its framework id.
  const frameworkIds = responsesOfKind(files, 'info').map((info) => textAt(info, 'frameworkId'))
  const needsMarathon = apps.some(({ size }) => size > 0) && !listsFrameworks(files)
  if (needsMarathon) for (const { name, found } of files) if (found.kind === 'cluster') notes.add('marathonAdded', name)
  return scenarioFromDump(
    needsMarathon ? withMarathon(cluster, roleInInfo(files)) : cluster,
    { apps, frameworkIds, roles: rolesIn(responsesOfKind(files, 'roles')) },
    notes,
  )
}

/** A scenario with a `Submit` (a request to Marathon) for each app, pod or group. Null if there is none. */
function submitToNewCluster(files: readonly RecognisedFile[], waiting: SavedApps, notes: Notes) {
  // Saved responses such as `/roles` are of no use without the master's state. Only Marathon's are useful alone.
  for (const { name, found } of files)
    if (found.kind === 'cluster' && found.part !== 'queue' && found.part !== 'info') notes.add('noState', name)
  const submits = [...lastVersions(submitsOf(files, notes), notes)]
  const submittedIds = new Set(submits.flatMap(appsOfSubmit).map(idOf))
  for (const [id, app] of waiting) if (!submittedIds.has(id)) submits.push(submitOf(app))
  if (submits.length === 0) return null
  // A saved `/v2/queue` may list unused offers. Their agents then replace the default ones.
  const agents = offeredAgents(queueEntries(files), notes)
  if (agents.length === 0) return withSubmits(DCOS_CLUSTER, submits)
  for (const { id } of agents) notes.add('offeredAgents', id)
  // The offers were made to the waiting apps, so these apps are submitted first.
  const isWaiting = (submit: Submit): boolean => appsOfSubmit(submit).some((app) => waiting.has(idOf(app)))
  submits.sort((a, b) => Number(isWaiting(b)) - Number(isWaiting(a)))
  return withSubmits(dcosClusterOf(agents), submits)
}

/** The apps and pods of one file, which run or wait in the cluster. */
function savedApps(file: RecognisedFile, notes: Notes): SavedApps {
  const apps = new Map<string, JsonDocument>()
  if (file.found.kind === 'group') noteGroupDependencies(file.found.group, notes)
  for (const app of submitsOf([file], notes).flatMap(appsOfSubmit)) {
    const id = idOf(app)
    if (apps.has(id) && !sameJson(apps.get(id), app)) notes.add('appRepeated', id)
    if (textAt(app, 'id') === '') notes.add('noId', file.name)
    else apps.set(id, app)
  }
  return apps
}

/** Apps with waiting instances from `GET /v2/queue`; adds the newest reason for declined offers to the notes. */
function waitingApps(files: readonly RecognisedFile[], notes: Notes): SavedApps {
  const apps = new Map<string, JsonDocument>()
  for (const entry of queueEntries(files)) {
    const app = queuedRunSpec(entry)
    const id = textAt(app, 'id')
    if (id === '') continue
    apps.set(canonicalPath(id), withoutStatusFields(app))
    const why = declineReasons(entry).join(', ')
    const delaySeconds = delaySecondsLeft(entry)
    if (delaySeconds > 0) notes.add('delayed', `${id} (${delaySeconds} s)`)
    else notes.add('waits', why === '' ? id : `${id} (${why})`)
  }
  return apps
}
