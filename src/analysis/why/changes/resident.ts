/** Marathon does not resize a resident app or pod (one with a persistent volume), so the user must create it anew. */
import type { Fields } from '#base/json.ts'
import { historyOf } from '#derive/history/history.ts'
import { tasksUntil } from '#derive/history/steps.ts'
import { DCOS_FEATURES } from '#model/import/dcos.ts'
import { EMPTY_CLUSTER } from '#model/marathon/answer.ts'
import { ValidationErrors } from '#model/marathon/errors.ts'
import { parseRunSpec } from '#model/marathon/pod.ts'
import { podRequest } from '#model/marathon/podDocument.ts'
import { checkPodUpdate } from '#model/marathon/rulesPod.ts'
import { checkResidentUpdate } from '#model/marathon/update.ts'
import { valueAt } from '#model/pointer.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { appIdOf, type Change, type WaitProblem } from './change.ts'
import { actionsRefusedByLock } from './locked.ts'
import { deleteAndSubmit } from './refused.ts'
import { findAppSettings } from './settings.ts'

/** The whole definition, with the number of instances that is wanted now. */
function definitionIn(document: ScenarioDocument, { moment, workload, settings }: WaitProblem): Fields {
  const [id, instances] = [appIdOf(workload), workload.wanted]
  if (settings?.podPath)
    return { ...(valueAt(document, settings.podPath.map(String)) as Fields), scaling: { kind: 'fixed', instances } }
  return { ...findAppSettings(document, id, moment.at, actionsRefusedByLock(document, moment))?.values, id, instances }
}

/** Null if Marathon accepts the edited definition as an update. */
export function recreateIfResized(problem: WaitProblem, edited: ScenarioDocument): Change | null {
  const { document, moment, workload } = problem
  const cluster = { ...EMPTY_CLUSTER, defaultRole: workload.roles[0] ?? '*', features: new Set(DCOS_FEATURES) }
  const definition = definitionIn(edited, problem)
  const [from, to] = [parseRunSpec(definitionIn(document, problem), cluster), parseRunSpec(definition, cluster)]
  if (!from.ok || !to.ok) return null
  const { id, pod, taskKillGracePeriodSeconds } = from.value
  const errors = new ValidationErrors()
  if (pod) checkPodUpdate(from.value, to.value, errors)
  else checkResidentUpdate(from.value, to.value, errors)
  if (!errors.hasErrors) return null

  const history = historyOf(moment).workload(id, workload.framework)
  const hasRun = history && tasksUntil(history, moment.ordinal).length > 0
  return deleteAndSubmit(problem, {
    deletion: pod
      ? { do: 'request', method: 'DELETE', path: `/v2/pods${id}`, query: { force: 'true' } }
      : { do: 'destroyApp', app: id },
    submission: pod ? podRequest(definition) : { do: 'submitApp', app: definition },
    stopMs: hasRun ? (taskKillGracePeriodSeconds ?? 0) * 1000 : 0,
    facts: hasRun ? { loses: 'volumes' } : {},
  })
}
