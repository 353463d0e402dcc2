/** The general remark about an action (text keys `about.ACTION`), for its row, its chapter and the detailed views. */
import { canonicalPath } from '#model/marathon/ids.ts'
import { fieldOf } from '#base/json.ts'
import { outageFaultsOn, type Run } from '#facts/history/faults.ts'
import { historyOf } from '#facts/history/history.ts'
import { usesDockerExecutor } from '#facts/history/launches.ts'
import { stepAt } from '#facts/history/steps.ts'
import type { ActionBody, Component } from '#facts/history/types.ts'
import { whyTranslator } from './factText.ts'
import { hasNoFailover } from '#facts/why/connections.ts'
import { registrationAt } from '#facts/why/registrations.ts'
import type { Phrases } from './phrases.ts'

/** Empty if the action at this record has no remark, or the remark does not hold for the cluster as it was then. */
export function actionRemark(run: Run, phrases: Phrases, ordinal: number): string {
  const action = run.trace.body(ordinal) as ActionBody
  if (action.do === 'powerOff') return powerOffRemark(run, phrases, String(action['agent']), ordinal)
  if (action.do === 'drainAgent' && isOutOfReach(run, String(action['agent']), ordinal)) return ''
  if (action.do === 'submitApp' && !schedulesInstances(run, action, ordinal)) return ''
  if (action.do === 'crashExecutor' && runsDockerContainer(run, String(action['executor']), ordinal))
    return phrases.t('crashExecutor.docker')
  const crashed = action.do === 'crashScheduler' && run.scenario.frameworks.find(({ id }) => id === action['framework'])
  if (crashed && hasNoFailover({ trace: run.trace, scenario: run.scenario, ordinal }, crashed))
    return whyTranslator(phrases.words)('why.noFailover')
  return phrases.tOrEmpty(`about.${action.do}`, { scheduler: phrases.framework(String(action['framework'] ?? '')) })
}

/** Whether the master's messages do not arrive at an agent. */
function isOutOfReach(run: Run, agent: string, ordinal: number): boolean {
  const { states = [], cut = 'toMaster' } = stepAt(historyOf(run).component(agent)?.steps ?? [], ordinal) ?? {}
  return cut !== 'toMaster' || states.includes('down') || states.includes('unreachable')
}

/** `executor` is `TASK@AGENT` for a Docker executor. */
function runsDockerContainer(run: Run, executor: string, ordinal: number): boolean {
  const task = historyOf(run)
    .tasksWithId(executor.slice(0, executor.lastIndexOf('@')), ordinal)
    .at(-1)
  return !!task && usesDockerExecutor(run, task) && stepAt(task.processChanges, ordinal)?.isAlive === true
}

/** Only a master with which the agent is registered pings it. */
function powerOffRemark(run: Run, phrases: Phrases, agent: string, ordinal: number): string {
  const time = phrases.duration(run.scenario.master.agentReregisterTimeoutMs)
  if (stepAt(historyOf(run).component('master')?.steps ?? [], ordinal)?.down)
    return phrases.t('powerOff.noMaster', { time })
  const state = registrationAt(run.trace, 'agent', agent, ordinal)?.lastChange.state
  if (state === 'recovered') return phrases.t('tell.agentMissed', { time })
  if (!state?.startsWith('registered.connected')) return phrases.t('powerOff.unwatched')
  // After an earlier fault, such as a cut link, some pings are missed already.
  if (outageFaultsOn(run, agent, ordinal - 1).length > 0) return ''
  const { maxAgentPingTimeouts: pings, agentPingTimeoutMs, agentRemovalRateLimit } = run.scenario.master
  const isOtherAgentHit = ({ id, kind, steps }: Component) => kind === 'agent' && id !== agent && stepAt(steps, ordinal)
  if (agentRemovalRateLimit && historyOf(run).components.some(isOtherAgentHit)) return phrases.t('powerOff.rateLimit')
  return phrases.t('about.powerOff', { pings, time: phrases.duration(agentPingTimeoutMs) })
}

function schedulesInstances(run: Run, { app, framework }: ActionBody, ordinal: number): boolean {
  const existing = historyOf(run).workload(canonicalPath(String(fieldOf(app, 'id'))), String(framework))
  const presence = stepAt(existing?.counts ?? [], ordinal)?.presence ?? 'gone'
  return presence === 'gone' && fieldOf(app, 'instances') !== 0
}
