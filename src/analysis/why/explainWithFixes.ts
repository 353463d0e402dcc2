/** Answers why an app or a framework (the subject) waits, and which changes help. Used by the CLI and the library. */
import { processIdOf } from '#model/bcs/processIds.ts'
import { explain } from '#facts/why/explain.ts'
import { countFailedInDump } from '#facts/why/reported.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { canonicalPath } from '#model/marathon/ids.ts'
import type { Explanation, Findings, Subject } from '#model/explanation.ts'
import type { Remedies } from '#model/fixes.ts'
import type { WrittenText } from '#model/import/writtenValues.ts'
import { podDefinitions } from '#model/scenario/definitions.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { appSeries } from '#model/trace/series.ts'
import type { TraceStore } from '#model/trace/store.ts'
import type { Budget } from './budget.ts'
import { findAppSettings } from './changes/settings.ts'
import { findFixes } from './fixes.ts'

/** Adds the fixes (`remedies`) to an explanation. Its three bulky keys move to the end of the printed JSON. */
export function withFixes<S extends Subject>(explanation: Explanation<S>, remedies: Remedies) {
  const { facts, asks, agents, ...rest } = explanation
  return { ...rest, ...remedies, facts, asks, agents }
}

/** The documented keys of an answer, without those that only its text needs. */
export function publicAnswer<Answer extends Findings & Remedies>(
  answer: Answer,
): Omit<Answer, 'census' | 'course' | 'tried'> {
  const { census: _census, course: _course, tried: _tried, ...documented } = answer
  return documented
}

export function explainWithFixes<S extends Subject>(
  document: ScenarioDocument,
  moment: TraceMoment,
  subject: S,
  budget?: Budget,
  writtenText?: WrittenText,
) {
  const explanation = explain(moment, subject)
  return withFixes(explanation, findFixes(document, moment, explanation, budget, writtenText))
}

/** The subject that a user's id means: Marathon's apps have paths, the processes of Tencent's BCS plain names. */
export function appSubject(id: string, { actions = [] }: ScenarioDocument): { readonly app: string } {
  const isBcsProcess = actions.some(
    (action) => action.do === 'submitProcess' && processIdOf({ actions }, action.framework, action.process) === id,
  )
  return { app: isBcsProcess ? id : canonicalPath(id) }
}

/** An app exists if a scheduler of the run had it, the scenario submits it, or its dump has failed tasks of it. */
export function isKnown(subject: Subject, document: ScenarioDocument, { series }: TraceStore): boolean {
  const { frameworks } = document
  if ('framework' in subject) return frameworks.some(({ id }) => id === subject.framework)
  // `appSubject` leaves a name without a slash only if the scenario submits a BCS process of that name.
  const isBcsProcess = !subject.app.startsWith('/')
  const isInTrace = frameworks.some(({ id }) => series.has(appSeries(id, subject.app)))
  return (
    isBcsProcess ||
    isInTrace ||
    countFailedInDump(document, subject) > 0 ||
    findAppSettings(document, subject.app, /* untilMs */ Infinity) !== null ||
    podDefinitions(document, subject.app, /* untilMs */ Infinity, []).length > 0
  )
}

/** The apps that a run has had inside a group, or in its subgroups. */
function appsInGroup(group: string, { frameworks }: ScenarioDocument, { series }: TraceStore): readonly string[] {
  const path = group.endsWith('/') ? group : `${group}/`
  const apps = frameworks.flatMap(({ id }) => {
    const prefix = appSeries(id, path)
    return [...series.keys()].flatMap((name) => (name.startsWith(prefix) ? path + name.slice(prefix.length) : []))
  })
  return [...new Set(apps)].toSorted()
}

const MAX_NAMED_APPS = 5

/** The error message for an unknown app or framework. `format` may quote an app's id. */
export function unknownSubject(
  subject: Subject,
  document: ScenarioDocument,
  trace: TraceStore,
  format: (id: string) => string = String,
): string {
  if ('framework' in subject) return `this scenario has no framework ${subject.framework}`
  const apps = appsInGroup(subject.app, document, trace)
  if (apps.length === 0) return `no scheduler of this scenario ever has an app ${format(subject.app)}`
  const named = [...apps.slice(0, MAX_NAMED_APPS).map(format), ...(apps.length > MAX_NAMED_APPS ? ['…'] : [])]
  return `${format(subject.app)} is a group; name one of its apps: ${named.join(', ')}`
}
