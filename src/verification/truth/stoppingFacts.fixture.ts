/** The part of `WAIT_FACTS` that is about instances which must stop to make room. */
import { addResources } from '#model/resources.ts'
import { ownerOfTaskId } from '#model/taskOwner.ts'
import type { WhyFacts } from '#model/whyFacts.ts'
import { instancesOf } from '#sim/components/marathon/data.ts'
import type { TaskRecord } from '#sim/components/master/data.ts'
import type { FieldChecks } from './fieldChecks.fixture.ts'
import { isAlive, type World } from './world.fixture.ts'
import { type Situation, check, other, names, recordOf } from './waitSituation.fixture.ts'

const appOf = ({ taskId }: TaskRecord): string =>
  (ownerOfTaskId(taskId, 'marathon') ?? ownerOfTaskId(taskId, 'bcs'))?.app ?? ''

/** False if the waiting app's Marathon owns the task and still wants it, and nobody else is stopping it. */
function mayBeStopping(world: World, agent: string, record: TaskRecord): boolean {
  const instances = world.marathon ? instancesOf(world.marathon, appOf(record)) : []
  const instance = instances.find(({ task }) =>
    [task, ...(task?.containers ?? [])].some((one) => one?.id === record.taskId),
  )
  return (
    instance?.goal !== 'Running' ||
    world.view.stateOf(`${world.scheduler}/kill:${instance.task.id}`) !== null ||
    record.state === 'TASK_KILLING' ||
    world.masterState(agent).includes('drain')
  )
}

/** The tasks of other apps that hold resources on an agent, although they must stop. */
function stoppingTasks(world: World, agent: string): readonly TaskRecord[] {
  return [...(recordOf(world, agent)?.tasks.values() ?? [])]
    .filter((task) => task.holdsResources && appOf(task) !== world.workload.id && mayBeStopping(world, agent, task))
    .filter(({ state, taskId }) => state !== 'TASK_RUNNING' || isAlive(world.view, taskId))
}

/** Whether the waiting instance fits on an agent only without some of its tasks. */
function isBlockedBy(world: World, agent: string, tasks: readonly TaskRecord[]): boolean {
  const record = recordOf(world, agent)
  if (!record || world.fitsOn(agent)) return false
  const total = tasks.map(({ resources }) => resources).reduce(addResources, record.total)
  return world.reasonsOn({ ...record, total }) === null
}

export const STOPPING_FACTS = {
  oldOn: check(
    'oldOn',
    (agent, { world }) => {
      const newest = world.marathon?.store.apps.get(world.workload.id)?.configVersion
      const old = world.instances.filter(({ goal, spec }) => goal !== 'Running' || spec.configVersion !== newest)
      return old.some(({ task }) => task?.placement.agent === agent)
    },
    other,
  ),
  stopping: check(
    'stopping',
    (apps, { world, facts: { stoppingOn = '' } }) => {
      const tasks = stoppingTasks(world, stoppingOn).filter((task) => names(apps).includes(appOf(task)))
      return names(apps).every((app) => tasks.map(appOf).includes(app)) && isBlockedBy(world, stoppingOn, tasks)
    },
    other,
  ),
  stoppingOn: check('stoppingOn', (agent, { world }) => isBlockedBy(world, agent, stoppingTasks(world, agent)), other),
} satisfies Partial<FieldChecks<WhyFacts, Situation>>
