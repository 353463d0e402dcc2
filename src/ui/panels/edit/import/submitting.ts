/** Creates the Marathon requests for imported apps: new apps are submitted, existing ones are updated. */
import type { Words } from '#content/locales/words.ts'
import { appsInGroup, asWritten, podsInGroup } from '#model/import/apps.ts'
import type { ReadFile } from '#model/import/files.ts'
import {
  appsOfSubmit,
  groupSubmits,
  podsOf,
  type Submit,
  withRoomForDeployments,
  withWrittenApps,
} from '#model/import/gather.ts'
import { judgeText } from '#model/import/judge.ts'
import { repairJson } from '#model/import/jsonDeviations.ts'
import { recogniseText } from '#model/import/recognise.ts'
import { mergeAppUpdate, type ClusterView } from '#model/marathon/answer.ts'
import { canonicalPath } from '#model/marathon/ids.ts'
import { podRequest } from '#model/marathon/podDocument.ts'
import type { Action, ForeignDocument } from '#model/scenario/document.ts'
import type { App } from '#store/app.ts'
import type { RefusedApp } from '#store/links/planned.ts'
import { actedDocument } from '#store/session/edits.ts'
import type { ActionDraft } from '#store/session/possible.ts'
import { currentBranch, type Session } from '#store/session/session.ts'
import { actionBranch } from '../../../acting/branchName.ts'
import { clusterOf } from '../../act/submit/judge.ts'

export interface Submission {
  /** Id of the app or group. */
  readonly id: string
  readonly ids: readonly string[]
  readonly submit: Submit
  /** Whether the app exists already and is updated. */
  readonly isChange: boolean
}

export interface SubmitOptions {
  readonly all: readonly Submission[]
  readonly refused: readonly RefusedApp[]
}

function idOf(app: ForeignDocument): string {
  return typeof app['id'] === 'string' ? canonicalPath(app['id']) : ''
}

function printed(app: ForeignDocument): string {
  return JSON.stringify(app, null, 2)
}

/** Requests for imported files, validated one after the other in the order in which Marathon would receive them. */
export function submitOptionsOf(session: Session, framework: string, files: readonly ReadFile[]): SubmitOptions {
  const cluster = clusterOf(session, framework)
  const all: Submission[] = []
  const refused: RefusedApp[] = []
  for (const file of files) {
    const { found } = file
    if (found.kind === 'notJson') refused.push(unreadable(file, cluster))
    else if (found.kind === 'group') takeGroup(file, found.group, cluster, all, refused)
    else if (found.kind === 'apps')
      for (const app of found.apps) takeApp(file, asWritten(app), found.single, cluster, all, refused)
    for (const pod of podsOf(found)) takePod(file, pod, cluster, all, refused)
  }
  return { all, refused }
}

/** A refused app with its original text, including comments and trailing commas, which can be removed in the dialog. */
function unreadable({ name, text }: ReadFile, cluster: ClusterView): RefusedApp {
  const inner = recogniseText(repairJson(text))
  const id = inner.kind === 'apps' && inner.apps[0] ? idOf(inner.apps[0]) : name
  return { id, name, text, problems: judgeText(text, cluster).problems }
}

function takeApp(
  { name, text }: ReadFile,
  app: ForeignDocument,
  isWhole: boolean,
  cluster: ClusterView,
  all: Submission[],
  refused: RefusedApp[],
): void {
  const id = idOf(app)
  const before = cluster.apps.find((other) => other.id === id)
  const own = isWhole ? text : printed(app)
  if (before) {
    if (mergeAppUpdate(before, app, cluster).ok)
      return void all.push({ id, ids: [id], submit: { do: 'submitApp', app }, isChange: true })
  }
  const problems = judgeText(own, cluster).apps.flatMap((one) => one.problems)
  if (problems.length > 0) refused.push({ id: id || name, name, text: own, problems })
  else all.push({ id, ids: [id], submit: { do: 'submitApp', app }, isChange: false })
}

function takePod(
  { name }: ReadFile,
  pod: ForeignDocument,
  cluster: ClusterView,
  all: Submission[],
  refused: RefusedApp[],
): void {
  const [id, text] = [idOf(pod), printed(pod)]
  const problems = judgeText(text, cluster).apps.flatMap((one) => one.problems)
  const isChange = cluster.pods.includes(id)
  if (problems.length > 0) refused.push({ id: id || name, name, text, problems })
  else all.push({ id, ids: [id], submit: podRequest(pod, isChange ? id : null), isChange })
}

/**
 * Submits a group as a whole if Marathon accepts all its apps and has none of them yet; else submits the valid apps
 * separately.
 */
function takeGroup(
  { name, text }: ReadFile,
  group: ForeignDocument,
  cluster: ClusterView,
  all: Submission[],
  refused: RefusedApp[],
): void {
  const pods = new Set(podsInGroup(group).map(idOf))
  const wrong = judgeText(text, cluster).apps.filter(({ id, problems }) => problems.length > 0 && !pods.has(id))
  const apps = appsInGroup(group)
  for (const { id, problems } of wrong) {
    const app = apps.find((one) => idOf(one) === canonicalPath(id)) ?? { id }
    refused.push({ id: canonicalPath(id), name, text: printed(asWritten(app)), problems })
  }
  if (wrong.length === 0) {
    for (const submit of groupSubmits(withWrittenApps(group))) {
      const ids = appsOfSubmit(submit).map(idOf)
      all.push({ id: ids[0] ?? '/', ids, submit, isChange: false })
    }
    return
  }
  const good = apps.filter((app) => !wrong.some(({ id }) => canonicalPath(id) === idOf(app)))
  for (const app of good)
    all.push({ id: idOf(app), ids: [idOf(app)], submit: { do: 'submitApp', app: asWritten(app) }, isChange: false })
}

function actionOf({ submit, isChange }: Submission, framework: string): Omit<Action, 'atMs'> {
  if (submit.do === 'submitApp' && isChange) return { ...submit, do: 'updateApp', framework } as Omit<Action, 'atMs'>
  return { ...submit, framework } as unknown as Omit<Action, 'atMs'>
}

/** Adds all requests in one edit, one millisecond after the cursor; returns false if the scenario refuses it. */
export function submitAll(app: App, words: Words, framework: string, { all }: SubmitOptions): boolean {
  if (all.length === 0) return true
  const { store, intents } = app
  const { cursor } = store.getState()
  const document = all.reduce(
    (before, submission) => actedDocument(before, actionOf(submission, framework), cursor.at),
    currentBranch(store.getState()).document,
  )
  const details = intents.edit(
    withRoomForDeployments(document, framework),
    actionBranch(words, { do: 'submitApp', framework, app: { id: all[0]?.id ?? '' } } as ActionDraft),
  )
  if (details.length > 0) {
    intents.notify({ key: 'notice.refused', params: {}, tone: 'error', details })
    return false
  }
  intents.setPlaying(true)
  return true
}
