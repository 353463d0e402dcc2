/**
 * Sends imported apps, groups and pods to the simulated Marathon. `prepareSubmissions` sorts the definitions into
 * those that Marathon would accept and those that it would refuse; `submitAll` then adds the accepted ones to the run.
 * A file's `found` is its parsed content, and `framework` is the id of the Marathon.
 */
import type { Words } from '#content/locales/words.ts'
import { decideForce } from '#narration/cluster/force.ts'
import { appsInGroup } from '#model/import/apps.ts'
import type { ReadFile } from '#model/import/files.ts'
import {
  lastVersions,
  noteGroupDependencies,
  submitsOf,
  type Submit,
  withCapacityForDeployments,
} from '#model/import/submits.ts'
import { processNameOf } from '#model/bcs/keyCase.ts'
import { Notes } from '#model/import/note.ts'
import { processesIn } from '#model/import/processes.ts'
import { validateAppsText, withWrittenValues } from '#model/import/validateApps.ts'
import { repairJson } from '#model/import/jsonDeviations.ts'
import { recogniseText } from '#model/import/recognise.ts'
import { type WrittenText, writtenTextIn } from '#model/import/writtenValues.ts'
import { mergeAppUpdate, type ClusterView } from '#model/marathon/answer.ts'
import { canonicalPath } from '#model/marathon/ids.ts'
import { withinInstanceLimits } from '#model/marathon/instanceLimits.ts'
import { omittedKeys } from '#model/marathon/omittedKeys.ts'
import { podRequest } from '#model/marathon/podDocument.ts'
import type { JsonDocument } from '#model/scenario/document.ts'
import type { App } from '#store/app.ts'
import type { RefusedApp, UnknownFile } from '#store/links/importPlan.ts'
import { isAtPresent, liveStore } from '#store/live/live.ts'
import { playToOutcome } from '#store/playback/outcome.ts'
import { sessionForAction } from '#store/playback/selectedRow.ts'
import { afterSettling } from '#store/playback/settling.ts'
import { withActionAfter } from '#store/session/userEdits.ts'
import type { ActionDraft } from '#store/session/possible.ts'
import { currentBranch, playbackMoment, type Session } from '#store/session/session.ts'
import { branchNameFromAction } from '../../../acting/branchName.ts'
import { toIndentedJson } from '../../act/submit/indentedJson.ts'
import { marathonViewAtCursor } from '../../act/submit/predictResponse.ts'

export interface Submission {
  /** Ids of the app, the pod, or the apps of a group. */
  readonly ids: readonly string[]
  readonly request: Submit
  /** Whether the app or pod exists already. A `submitApp` request is then sent as `updateApp`. */
  readonly isUpdate: boolean
}

/** What becomes of an imported definition: a request to send, or Marathon's errors to show. */
type Outcome = Submission | RefusedApp

type ImportedFile = ReadFile & { readonly writtenText: WrittenText }

export interface ValidatedImport {
  readonly accepted: readonly Submission[]
  readonly refused: readonly RefusedApp[]
  /** BCS documents. If the scheduler refuses one, the run tells why. */
  readonly processes: readonly JsonDocument[]
  readonly unknownFiles: readonly UnknownFile[]
}

/** Validates each definition against the apps that Marathon has at the playback cursor. */
export function prepareSubmissions(
  session: Session,
  framework: string,
  files: readonly ReadFile[],
  notes = new Notes(),
): ValidatedImport {
  const cluster = marathonViewAtCursor(session, framework)
  const sources = files.map((file) => ({
    file: { ...file, writtenText: writtenTextIn([file]) },
    submits: submitsOf([file], new Notes()),
  }))
  const allSubmits = sources.flatMap(({ submits }) => submits)
  const latest = new Set(lastVersions(allSubmits, notes))
  const outcomes = sources.flatMap(({ file, submits }) =>
    file.found.kind === 'notJson'
      ? refusalOfBrokenJson(file, cluster)
      : submits.filter((submit) => latest.has(submit)).flatMap((submit) => outcomesOf(file, submit, cluster, notes)),
  )
  const accepted = outcomes.filter((outcome) => 'request' in outcome)
  for (const { ids, request } of accepted) {
    const existing = cluster.apps.find(({ id }) => id === ids[0])
    const kept = request.do === 'submitApp' ? omittedKeys(existing, request.app) : []
    if (kept.length > 0) notes.add('keysKept', `${ids[0]} (${kept.join(', ')})`)
  }
  return {
    accepted,
    refused: outcomes.filter((outcome) => 'problems' in outcome),
    processes: processesIn(files),
    unknownFiles: files.filter((file) => !mayHaveApps(file)).map(unknownFile),
  }
}

function idOf(app: JsonDocument): string {
  return typeof app['id'] === 'string' ? canonicalPath(app['id']) : ''
}

/** The id of the first app or pod, or else of the group that has none. */
export function nameOfSubmission({ ids, request }: Submission): string {
  return ids[0] ?? (request.do === 'submitGroup' ? idOf(request.group) : '/')
}

/** A post's partial update can be used only if the open cluster has its app. */
export function asUpdateIfAppExists(session: Session, file: ReadFile): ReadFile {
  const { update } = file
  if (update?.kind !== 'apps') return file
  const marathon = currentBranch(session).scenario.frameworks.find(({ kind }) => kind === 'marathon')
  const existing = marathon ? marathonViewAtCursor(session, marathon.id).apps : []
  return update.apps.every((app) => existing.some(({ id }) => id === idOf(app))) ? { ...file, found: update } : file
}

/** A text that is not valid JSON counts too: it may be an app with a typo, which the user can correct. */
export function mayHaveApps({ found }: ReadFile): boolean {
  return ['apps', 'group', 'processes', 'notJson'].includes(found.kind) || 'pods' in found
}

function unknownFile({ name, found }: ReadFile): UnknownFile {
  if (found.kind === 'foreign') return { name, what: found.what } // Another format, such as Docker Compose.
  return { name, what: found.kind === 'run' ? 'run' : 'unknown' }
}

function outcomesOf(file: ImportedFile, submit: Submit, cluster: ClusterView, notes: Notes): readonly Outcome[] {
  if (submit.do === 'submitGroup') return groupOutcomes(file, submit.group, cluster, notes)
  if (submit.do === 'request') return [podOutcome(file, submit.body, cluster)]
  return [appOutcome(file, submit.app, file.found.kind === 'apps' && file.found.single, cluster)]
}

/** The JSON is repaired only to find the app's id. The user gets the original text, to correct it in a dialog. */
function refusalOfBrokenJson({ name, text }: ReadFile, cluster: ClusterView): RefusedApp {
  const repaired = recogniseText(repairJson(text))
  const id = repaired.kind === 'apps' && repaired.apps[0] ? idOf(repaired.apps[0]) : name
  return { id, name, text, problems: validateAppsText(text, cluster).problems }
}

function appSubmission(app: JsonDocument, { isUpdate }: { isUpdate: boolean }): Submission {
  return { ids: [idOf(app)], request: { do: 'submitApp', app }, isUpdate }
}

/** Validates the text, and returns it with Marathon's errors; null if Marathon accepts it. */
function findRefusal(
  id: string,
  { name, writtenText }: ImportedFile,
  text: string,
  cluster: ClusterView,
): RefusedApp | null {
  const problems = validateAppsText(text, cluster, writtenText).apps.flatMap((app) => app.problems)
  return problems.length > 0 ? { id: id || name, name, text: withWrittenValues(text, problems), problems } : null
}

function isValidUpdate(app: JsonDocument, cluster: ClusterView): boolean {
  const existing = cluster.apps.find(({ id }) => id === idOf(app))
  return existing !== undefined && withinInstanceLimits(mergeAppUpdate(existing, app, cluster)).ok
}

function appOutcome(file: ImportedFile, app: JsonDocument, isOnlyApp: boolean, cluster: ClusterView): Outcome {
  if (isValidUpdate(app, cluster)) return appSubmission(app, { isUpdate: true })
  const appText = isOnlyApp ? file.text : toIndentedJson(app)
  // The errors of an invalid update say more than that the app exists.
  const withoutApp = { ...cluster, apps: cluster.apps.filter(({ id }) => id !== idOf(app)) }
  return (
    findRefusal(idOf(app), file, appText, withoutApp) ??
    findRefusal(idOf(app), file, appText, cluster) ??
    appSubmission(app, { isUpdate: false })
  )
}

function podOutcome(file: ImportedFile, pod: JsonDocument, cluster: ClusterView): Outcome {
  const id = idOf(pod)
  const isUpdate = cluster.pods.includes(id)
  const request = podRequest(pod, isUpdate ? id : null)
  return findRefusal(id, file, toIndentedJson(pod), cluster) ?? { ids: [id], request, isUpdate }
}

function hasMembers(group: JsonDocument, cluster: ClusterView): boolean {
  const prefix = idOf(group).replace(/\/?$/, '/')
  return [...cluster.apps.map(({ id }) => id), ...cluster.pods].some((id) => id.startsWith(prefix))
}

/**
 * Submits a group as a whole if it is new and all its apps are valid. Otherwise each app is created, updated or refused
 * on its own, because replacing a group deletes the members that the document omits.
 * The group's pods are ignored here, because `podOutcome` handles them.
 */
function groupOutcomes(
  file: ImportedFile,
  group: JsonDocument,
  cluster: ClusterView,
  notes: Notes,
): readonly Outcome[] {
  const isWholeFile = file.found.kind === 'group' && idOf(file.found.group) === idOf(group)
  const text = isWholeFile ? file.text : toIndentedJson({ apps: [], ...group })
  const { apps: verdicts, problems } = validateAppsText(text, cluster, file.writtenText)
  if (problems.length > 0) return [{ id: idOf(group), name: file.name, text, problems }]
  const notCreatable = verdicts.filter(({ app, definition }) => !app && definition.kind === 'app')
  const apps = appsInGroup(group)
  if (notCreatable.length === 0 && !hasMembers(group, cluster))
    return [{ ids: apps.map(idOf), request: { do: 'submitGroup', group }, isUpdate: false }]
  noteGroupDependencies(group, notes)
  const refused: RefusedApp[] = []
  for (const verdict of notCreatable) {
    const id = canonicalPath(verdict.id)
    const app = apps.find((member) => idOf(member) === id) ?? { id: verdict.id }
    if (isValidUpdate(app, cluster)) continue // The app exists, and is updated instead.
    const appText = toIndentedJson(app)
    const editable = findRefusal(id, file, appText, cluster)?.text ?? appText
    refused.push({ id, name: file.name, text: editable, problems: verdict.problems })
  }
  const accepted = apps.filter((app) => !refused.some(({ id }) => id === idOf(app)))
  return [...refused, ...accepted.map((app) => appSubmission(app, { isUpdate: isValidUpdate(app, cluster) }))]
}

function actionsOf(
  session: Session,
  framework: string,
  { accepted, processes }: ValidatedImport,
): readonly ActionDraft[] {
  const { document } = currentBranch(session)
  const bcs = document.frameworks.find(({ kind }) => kind === 'bcs')?.id ?? ''
  const unforced = accepted.map(({ request, isUpdate }) =>
    isUpdate && request.do === 'submitApp'
      ? ({ ...request, do: 'updateApp', framework } as const)
      : { ...request, framework },
  )
  const requests = decideForce(playbackMoment(session), unforced).map(({ request }) => request)
  return [...requests, ...processes.map((process) => ({ do: 'submitProcess', framework: bcs, process }) as const)]
}

/** An import's actions, in the order of its accepted definitions and then its processes. */
export interface SentImport {
  readonly actions: readonly ActionDraft[]
  readonly atMs: number
}

/** Submits all requests as the user's next action, and then calls `onSubmitted`. If that fails, a notice says why. */
export function submitAll(
  page: App,
  words: Words,
  framework: string,
  validated: ValidatedImport,
  onSubmitted: (sent: SentImport) => void,
): void {
  const session = sessionForAction(page)
  let actions = actionsOf(session, framework, validated)
  let atMs = session.cursor.at + 1
  if (actions.length === 0) return onSubmitted({ actions, atMs })
  const { send } = liveStore.getState()
  if (send && isAtPresent(session)) {
    if (send(actions, (performedAtMs) => onSubmitted({ actions, atMs: performedAtMs }))) playToOutcome(page)
    return
  }
  const submit = (settledMs: number): boolean => {
    // A deployment may end while the cluster settles.
    actions = actionsOf(page.store.getState(), framework, validated)
    atMs = settledMs
    return submitAt(page, words, framework, validated, { actions, atMs })
  }
  if (afterSettling(page, words, submit)) onSubmitted({ actions, atMs })
}

function submitAt(
  page: App,
  words: Words,
  framework: string,
  validated: ValidatedImport,
  { actions, atMs }: SentImport,
): boolean {
  const { store, intents } = page
  const { accepted, processes } = validated
  let { document } = currentBranch(store.getState())
  for (const action of actions) document = withActionAfter(document, action, atMs - 1)
  document = withCapacityForDeployments(document, framework) // Raises Marathon's limit of running deployments.
  // If the edit forks the run, the new branch is named as if only the first app had been submitted.
  const firstSubmit = {
    do: 'submitApp',
    framework,
    app: { id: accepted[0] ? nameOfSubmission(accepted[0]) : (processNameOf(processes[0]) ?? '/') },
  } as ActionDraft
  if (!intents.applyAction(document, branchNameFromAction(words, firstSubmit))) return false
  playToOutcome(page, { atMs }, { extendsRun: true })
  return true
}
