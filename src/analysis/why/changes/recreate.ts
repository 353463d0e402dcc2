/**
 * Deletes an app or pod and submits it again where an update cannot work: Marathon refuses to resize one with a
 * persistent volume, and an upgrade strategy without over-capacity may never replace an instance that is still waiting.
 */
import { type Fields, listOf, sameJson } from '#base/json.ts'
import { historyOf } from '#facts/history/history.ts'
import { tasksUntil } from '#facts/history/steps.ts'
import { DCOS_FEATURES } from '#model/import/dcos.ts'
import { EMPTY_CLUSTER } from '#model/marathon/answer.ts'
import { ValidationErrors } from '#model/marathon/errors.ts'
import { parseRunSpec } from '#model/marathon/pod.ts'
import { podRequest } from '#model/marathon/podDocument.ts'
import { checkPodUpdate } from '#model/marathon/rulesPod.ts'
import type { App } from '#model/marathon/shape.ts'
import { checkResidentUpdate } from '#model/marathon/update.ts'
import { valueAt } from '#model/pointer.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { computeRestartStrategy } from '#sim/components/marathon/replace.ts'
import { volumesOf } from './amounts.ts'
import { appIdOf, type Change, type WaitProblem } from './change.ts'
import { actionsRefusedByLock } from './locked.ts'
import { deleteAndSubmit } from './refused.ts'
import { actionsOfOtherFrameworks, findAppSettings } from './settings.ts'

const ROLLOUT_KEYS = ['upgradeStrategy', 'healthChecks', 'readinessChecks'] as const

/** The whole definition, with the number of instances that is wanted now. */
function definitionIn(document: ScenarioDocument, { moment, workload, settings }: WaitProblem): Fields {
  const [id, instances] = [appIdOf(workload), workload.wanted]
  if (settings?.podPath)
    return { ...(valueAt(document, settings.podPath.map(String)) as Fields), scaling: { kind: 'fixed', instances } }
  const ignored = [...actionsRefusedByLock(document, moment), ...actionsOfOtherFrameworks(document, workload.framework)]
  return { ...findAppSettings(document, id, moment.at, ignored)?.values, id, instances }
}

function parseDefinition({ workload }: WaitProblem, definition: Fields): App | null {
  const cluster = { ...EMPTY_CLUSTER, defaultRole: workload.roles[0] ?? '*', features: new Set(DCOS_FEATURES) }
  const parsed = parseRunSpec(definition, cluster)
  return parsed.ok ? parsed.value : null
}

function isUpdateRefused(from: App, to: App): boolean {
  const errors = new ValidationErrors()
  if (from.pod) checkPodUpdate(from, to, errors)
  else checkResidentUpdate(from, to, errors)
  return errors.hasErrors
}

/** With a health check, a waiting instance is unhealthy, yet counts against the capacity of an upgrade. */
function hasUnhealthyWaitingInstance({ workload: { awaitingOfferCount, appState } }: WaitProblem): boolean {
  return awaitingOfferCount > 0 && listOf(appState?.app, 'healthChecks').length > 0
}

/** Whether an upgrade to `app` could neither stop an old instance nor start a new one. Source: TaskReplaceActor.scala. */
function wouldUpgradeStall(problem: WaitProblem, app: App): boolean {
  const { serving, runningOld, placed, awaitingOfferCount } = problem.workload
  const instanceCount = placed.length + awaitingOfferCount
  const { killNow, maxCapacity } = computeRestartStrategy(app, serving + runningOld, instanceCount)
  return hasUnhealthyWaitingInstance(problem) && killNow === 0 && maxCapacity <= instanceCount
}

const isResident = ({ settings }: WaitProblem): boolean => settings !== null && volumesOf(settings).length > 0

/** A quick test that spares most apps the parsing in `recreateIfUpdateFails`. */
export const mayUpdateFail = (problem: WaitProblem): boolean =>
  isResident(problem) || hasUnhealthyWaitingInstance(problem)

/** Null if the edited definition can be sent as an update. */
export function recreateIfUpdateFails(problem: WaitProblem, edited: ScenarioDocument): Change | null {
  const definition = definitionIn(edited, problem)
  const from = parseDefinition(problem, definitionIn(problem.document, problem))
  const to = parseDefinition(problem, definition)
  if (!from || !to) return null
  // An edit of the strategy or the checks does not make an instance fit, so it must not get credit for a resubmission.
  const editsRollout = ROLLOUT_KEYS.some((key) => !sameJson(from[key], to[key]))
  const stalls = !editsRollout && wouldUpgradeStall(problem, to)
  return stalls || isUpdateRefused(from, to) ? recreate(problem, from, definition) : null
}

/** For an app that has been updated already, while its waiting instance still has the old definition. */
export function recreateStuckApp(problem: WaitProblem): readonly Change[] {
  const change = problem.explanation.facts.outdated && recreateIfUpdateFails(problem, problem.document)
  if (!change) return []
  return [{ ...change, label: { does: 'recreate', facts: { ...change.label.facts, app: appIdOf(problem.workload) } } }]
}

function recreate(problem: WaitProblem, { id, pod, taskKillGracePeriodSeconds }: App, definition: Fields): Change {
  const { moment, workload } = problem
  const history = historyOf(moment).workload(id, workload.framework)
  const hasRun = history && tasksUntil(history, moment.ordinal).length > 0
  return deleteAndSubmit(problem, {
    deletion: pod
      ? { do: 'request', method: 'DELETE', path: `/v2/pods${id}`, query: { force: 'true' } }
      : { do: 'destroyApp', app: id },
    submission: pod ? podRequest(definition) : { do: 'submitApp', app: definition },
    stopMs: hasRun ? (taskKillGracePeriodSeconds ?? 0) * 1000 : 0,
    facts: hasRun && isResident(problem) ? { loses: 'volumes' } : {},
  })
}
