/** Checks why each task is said to have ended: the scenario must have what that cause needs. */
import type { Action, Scenario } from '#model/scenario/types.ts'
import type { EndCause, EndStep, History, Task } from '#facts/history/types.ts'

interface Ended {
  readonly task: Task
  readonly step: EndStep
  /** The scenario's actions up to the end of the task. */
  readonly actions: readonly Action[]
}

const did = ({ actions }: Ended, ...names: readonly Action['do'][]): boolean =>
  actions.some((action) => names.includes(action.do))

function didToAgent({ actions, task }: Ended, ...names: readonly Action['do'][]): boolean {
  return actions.some((action) => names.includes(action.do) && JSON.stringify(action).includes(`"${task.agent}"`))
}

/** Whether the master or the scheduler may have lost sight of the task. */
const wasAway = (ended: Ended): boolean =>
  didToAgent(
    ended,
    'powerOff',
    'crashAgent',
    'unregisterAgent',
    'restartAgent',
    'markAgentGone',
    'cutLink',
    'cutOneWay',
    'startMaintenance',
    'drainAgent',
    'deactivateAgent',
  ) || did(ended, 'crashMaster', 'crashScheduler', 'cutLink', 'cutOneWay', 'closeConnection', 'loseNext', 'loseMessage')

const wasKilled = ({ step: { end }, task }: Ended): boolean =>
  end.status === 'TASK_KILLED' ||
  task.workload.kind === 'process' ||
  end.status === 'TASK_FAILED' ||
  end.status === 'TASK_FINISHED'

function wasScaledDown({ task: { workload }, step }: Ended): boolean {
  return workload.counts.some(
    ({ wanted, ordinal }, k) => ordinal <= step.ordinal && wanted < (workload.counts[k - 1]?.wanted ?? 0),
  )
}

/** Another container of the pod ended first, and not by something that ends them all. */
function followsSibling({ task, step }: Ended): boolean {
  return task.workload.tasks.some((other) => {
    const last = other.steps.at(-1)
    const isFirst =
      other !== task &&
      other.instance === task.instance &&
      last?.state === 'ended' &&
      Math.abs(last.atMs - step.atMs) < 60_000
    return isFirst && /^(?:failed|memory|health|user|lost)$/.test(last.end.cause)
  })
}

/** An instance with a volume keeps its id through an upgrade, which may kill it again. */
function firstVersionOf({ workload, instance, version }: Task): number {
  return workload.tasks.find((one) => one.instance === instance)?.version ?? version
}

const CLAIMS: Readonly<Record<EndCause, (ended: Ended) => boolean>> = {
  upgrade: (ended) =>
    wasKilled(ended) &&
    ended.task.workload.versions.some(
      ({ number, atMs }) => number > firstVersionOf(ended.task) && atMs <= ended.step.atMs,
    ),
  scale: (ended) =>
    wasKilled(ended) && (wasScaledDown(ended) || did(ended, 'updateApp', 'restartApp') || wasAway(ended)),
  surplus: (ended) => wasKilled(ended) && (wasAway(ended) || did(ended, 'updateApp', 'restartApp', 'scaleApp')),
  destroy: (ended) =>
    wasKilled(ended) &&
    (did(ended, 'destroyApp', 'stopProcess', 'cancelDeployment') ||
      ended.actions.some((one) => one.do === 'request' && one.method === 'DELETE' && one.path === '/v2/groups')),
  user: (ended) =>
    wasKilled(ended) &&
    ended.actions.some(
      (one) =>
        one.do === 'killTask' ||
        one.do === 'stopJob' ||
        (one.do === 'request' && one.path.includes(ended.task.workload.id)),
    ),
  health: (ended) =>
    wasKilled(ended) && ended.actions.some((action) => /"healthChecks?":\[?\{/.test(JSON.stringify(action))),
  overdue: (ended) =>
    wasKilled(ended) && (wasAway(ended) || ended.task.steps.every(({ state }) => state !== 'running')),
  givenUp: wasAway,
  finished: ({ step }) => step.end.status === 'TASK_FINISHED',
  failed: ({ step }) => step.end.status === 'TASK_FAILED' && !/memory/i.test(step.end.message),
  memory: ({ actions }) =>
    actions.some(
      (action) =>
        action.do === 'exceedMemory' ||
        action['step'] === 'memory' ||
        JSON.stringify(action).includes('MESOSCOPE_MEMORY'),
    ),
  drain: (ended) => didToAgent(ended, 'drainAgent'),
  maintenance: (ended) => didToAgent(ended, 'startMaintenance'),
  lost: wasAway,
  teardown: (ended) => did(ended, 'teardown', 'crashScheduler', 'cutLink', 'cutOneWay', 'crashMaster'),
  sibling: followsSibling,
  invalid: ({ step }) => step.end.status === 'TASK_ERROR',
  killed: (ended) => ended.step.end.status === 'TASK_KILLED' && wasAway(ended),
}

export function falseEnds({ tasks }: History, scenario: Scenario): readonly string[] {
  return tasks.flatMap((task) => {
    const step = task.steps.at(-1)
    if (step?.state !== 'ended') return []
    const actions = scenario.actions.filter(({ atMs }) => atMs <= step.atMs)
    return CLAIMS[step.end.cause]({ task, step, actions })
      ? []
      : `${step.atMs} ms: ${task.id} ended by ${JSON.stringify(step.end)}`
  })
}
