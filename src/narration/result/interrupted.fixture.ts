/** A user who selects a step of a launch, and breaks something there. */
import { sampleProcess } from '#model/actions/samples.ts'
import { withAction } from '#model/scenario/edit.ts'
import { range } from 'd3'
import { historyOf } from '#facts/history/history.ts'
import { LAUNCH_STEP } from '#facts/trace/launchStep.ts'
import { after, pauseAfter, START, submit } from './result.fixture.ts'

const container = (name: string) => ({ name, resources: { cpus: 0.5, mem: 64 }, exec: { command: { shell: 'serve' } } })
const pod = { id: '/web', containers: ['a', 'b'].map(container) }
export const DOCKER = { container: { type: 'DOCKER', docker: { image: 'nginx' } } }

export const LAUNCHES = {
  app: () => after(START, submit('/web')),
  docker: () => after(START, submit('/web', { ...DOCKER, instances: 3, constraints: [['hostname', 'UNIQUE']] })),
  pod: () => after(START, { do: 'request', framework: 'marathon', method: 'POST', path: '/v2/pods', body: pod }),
  process: () =>
    after(
      { document: { ...START.document, frameworks: [{ id: 'bcs', kind: 'bcs' }] } },
      { do: 'submitProcess', framework: 'bcs', process: sampleProcess('web') },
    ),
}

export const FAULTS = {
  master: () => ({ do: 'crashMaster' }),
  scheduler: ({ framework }) => ({ do: 'crashScheduler', framework }),
  power: ({ agent }) => ({ do: 'powerOff', agent }),
  link: ({ agent }) => ({ do: 'cutLink', between: ['master', agent] }),
  agent: ({ agent }) => ({ do: 'crashAgent', agent }),
  executor: ({ executor }) => ({ do: 'crashExecutor', executor }),
}

/** The result of a fault just after a step of a launch. Null without that step or target, or if it is over. */
export function breakAt(launch, step: number, fault: keyof typeof FAULTS) {
  const { trace, document, ordinal, result } = launch
  const sent = range(result.period.change.ordinal, ordinal).filter((i) => trace.typeOf(i) === 'sent')
  const ofStep = (wanted: number) => sent.filter((i) => trace.stepOf(i) === wanted)
  const message = ofStep(step).at(step <= LAUNCH_STEP.offer ? 0 : -1)
  if (message === undefined || (fault === 'executor' && step < LAUNCH_STEP.taskToExecutor)) return null
  const update = ofStep(LAUNCH_STEP.updateToAgent).at(-1)
  const task = historyOf(launch).tasks.find(({ id }) => id === trace.bodyString(update, 'taskId'))
  const executor = trace.fromAt(update).replace(/^[^:]*:/, '')
  const atMs = trace.due[message] + 1
  if (atMs > launch.at) return null
  return pauseAfter(withAction(document, { ...FAULTS[fault]({ ...task, executor }), atMs }), atMs)
}

/** Restarts the master or the scheduler that has just crashed. */
export function restart(broken) {
  const { framework } = broken.document.actions.at(-1)
  return after(broken, framework ? { do: 'restartScheduler', framework } : { do: 'restartMaster' })
}
