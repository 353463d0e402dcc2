/** Faults that a learner adds. A problem that one of them hides is not solved. */
import type { Action, ActionName, Scenario } from '#model/scenario/types.ts'
import { addedActions } from './rules.ts'

const FAULTS: ReadonlySet<ActionName> = new Set([
  'cutLink',
  'cutOneWay',
  'closeConnection',
  'loseNext',
  'duplicateNext',
  'delayNext',
  'deliverAt',
  'failLaunches',
] as const)

/** These also undo a fault, so they are allowed if the scenario uses them. */
const REVERSIBLE: ReadonlySet<ActionName> = new Set(['setLatency', 'setHealth'] as const)

const RESTARTS: Partial<Record<ActionName, ActionName>> = {
  crashMaster: 'restartMaster',
  crashAgent: 'restartAgent',
  crashScheduler: 'restartScheduler',
  crashDaemon: 'restartDaemon',
}

/** A crash is the first half of a restart, unless the component stays down or misses an event of the scenario. */
function isOutage(crash: Action, scenario: Scenario, original: Scenario): boolean {
  if (!RESTARTS[crash.do]) return false
  const restart = scenario.actions
    .slice(scenario.actions.indexOf(crash))
    .find((one) => one.do === RESTARTS[crash.do] && ['agent', 'framework'].every((key) => one[key] === crash[key]))
  return !restart || original.actions.some(({ atMs }) => crash.atMs <= atMs && atMs < restart.atMs)
}

export function addedFault(scenario: Scenario, original: Scenario): Action | undefined {
  return addedActions(scenario, original).find((action) => {
    if (REVERSIBLE.has(action.do)) return !original.actions.some((own) => own.do === action.do)
    return FAULTS.has(action.do) || isOutage(action, scenario, original)
  })
}
