/** Orders repairs by how much they help one app. */
import { scopeIncludes } from '#model/launchFaults.ts'
import { lossesOf, straysOf } from '#facts/history/damage.ts'
import { reallyServes } from '#facts/history/service.ts'
import { stepAt, tasksUntil } from '#facts/history/steps.ts'
import type { Workload } from '#facts/history/types.ts'
import { hostOf } from '../cluster/hostGroups.ts'
import type { ActionGroup } from './repairGroups.ts'
import type { UntimedAction } from './repairs.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { keepsFailing } from '#facts/why/relaunching.ts'

/** Whether the newest version crashes, or has started without ever passing its checks. */
function hasBrokenVersion(moment: TraceMoment, app: Workload): boolean {
  const { ordinal } = moment
  const newest = stepAt(app.versions, ordinal)?.number
  const tasks = tasksUntil(app, ordinal).filter(({ version }) => version === newest)
  const hasStarted = tasks.some(({ processChanges }) => stepAt(processChanges, ordinal))
  return (hasStarted && !tasks.some(({ launch }) => stepAt(launch.service, ordinal))) || keepsFailing(moment, app)
}

/** Nothing launches without the master, the app's scheduler and the link between them. */
function restoresScheduling(repair: UntimedAction, { framework }: Workload): boolean {
  if (repair.do === 'healLink') return repair.between.includes(framework) && repair.between.includes('master')
  return repair.do === 'restartMaster' || (repair.do === 'restartScheduler' && repair.framework === framework)
}

/** `rollback` is the app's own, and is among `groups`. Repairs that help equally keep their order. */
export function mostHelpfulFirst(
  moment: TraceMoment,
  app: Workload,
  groups: readonly ActionGroup[],
  rollback: UntimedAction | undefined,
): readonly ActionGroup[] {
  if (groups.length < 2) return groups
  const { scenario, ordinal } = moment
  const losses = lossesOf(moment, app).filter(({ open }) => open)
  const strays = straysOf(moment, app).filter(({ open }) => open)
  const lastTask = tasksUntil(app, ordinal).at(-1)
  const updatedMs = stepAt(app.versions, ordinal)?.atMs ?? 0
  // A broken version cannot replace a lost instance, but is not to blame for instances that were cut off later.
  const isOnlyCutOff = losses.length === 0 && strays.some(({ fromMs }) => fromMs > updatedMs)
  const needsRollback = rollback !== undefined && !isOnlyCutOff && hasBrokenVersion(moment, app)
  const isLaunching = lastTask !== undefined && !reallyServes(lastTask, ordinal)
  const priorities: readonly ((repair: UntimedAction) => boolean)[] = [
    (repair) => restoresScheduling(repair, app),
    (repair) => repair.do === 'repairLaunches' && isLaunching && scopeIncludes(repair, lastTask),
    (repair) => repair === rollback && needsRollback,
    (repair) => losses.some(({ task }) => task && task.agent === hostOf(scenario, repair)),
    (repair) => strays.some(({ task }) => task && task.agent === hostOf(scenario, repair)),
  ]
  return [...new Set([...priorities.flatMap((helps) => groups.filter((group) => group.some(helps))), ...groups])]
}
