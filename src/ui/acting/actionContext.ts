/** Collects what a user's action can refer to at a moment of the run: apps, tasks, agents and frameworks. */
import { agentsAt, tasksAt } from '#facts/trace/seriesIndex.ts'
import { stateInMaster } from '#facts/why/connections.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { existingApps } from '#narration/cluster/apps.ts'
import { historyOf } from '#facts/history/history.ts'
import { stepAt } from '#facts/history/steps.ts'
import { isTerminal } from '#model/taskState.ts'
import { executorsAt, clusterStatusAt } from '#store/session/possible.ts'

const MAX_LISTED = 200

export type ActionContext = ReturnType<typeof actionContextAt>

/** Id of the next message that the master will send: `master#8` if its last one was `master#7`. */
function nextMessageOfMaster({ trace, ordinal }: TraceMoment): string {
  let i = Math.min(ordinal, trace.count - 1)
  while (i >= 0 && (trace.typeOf(i) !== 'sent' || trace.fromAt(i) !== 'master')) i -= 1
  return `master#${i < 0 ? 1 : Number(trace.messageId(i).split('#').at(-1)) + 1}`
}

export function actionContextAt(moment: TraceMoment) {
  const { trace, scenario, ordinal, at } = moment
  const isConnected = (id: string) => stateInMaster(moment, 'framework', id).state?.startsWith('connected')
  return {
    ...clusterStatusAt(moment),
    at,
    moment,
    /** Marathon's apps and the processes of BCS. */
    apps: existingApps(trace, ordinal),
    /** The jobs that have running or waiting tasks. */
    jobs: historyOf(moment)
      .workloads.filter(({ kind, counts }) => kind === 'job' && stepAt(counts, ordinal)?.wanted)
      .map(({ framework, id }) => ({ framework, job: id })),
    /** Tasks that have not ended, as the master sees them. */
    tasks: tasksAt(trace, ordinal)
      .filter(({ state }) => !isTerminal(state))
      .slice(0, MAX_LISTED)
      .map((task) => ({ ...task, framework: historyOf(moment).frameworkIdOfName(task.framework) })),
    /** Ids of the frameworks that are connected to the master. */
    connected: scenario.frameworks.map(({ id }) => id).filter(isConnected),
    nextMessage: nextMessageOfMaster(moment),
    executors: executorsAt(trace, ordinal),
    registered: agentsAt(trace, ordinal, MAX_LISTED),
  }
}
