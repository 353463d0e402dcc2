/** The part of `WAIT_FACTS` that is about instances which must stop to make room. */
import { ownerOfTaskId } from '#model/taskOwner.ts'
import { isTerminal } from '#model/taskState.ts'
import type { WhyFacts } from '#model/whyFacts.ts'
import type { FieldChecks } from './fieldChecks.fixture.ts'
import type { World } from './world.fixture.ts'
import { type Situation, check, other, names, recordOf } from './waitSituation.fixture.ts'

/** The other apps of which the master has a live task on an agent. */
function otherAppsOn(world: World, agent: string): readonly string[] {
  return [...(recordOf(world, agent)?.tasks.values() ?? [])]
    .filter(({ state }) => !isTerminal(state))
    .flatMap(({ taskId }) => (['marathon', 'bcs'] as const).flatMap((kind) => ownerOfTaskId(taskId, kind)?.app ?? []))
    .filter((app) => app !== world.workload.id)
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
    (apps, { world, facts: { stoppingOn = '' } }) =>
      names(apps).every((app) => otherAppsOn(world, stoppingOn).includes(app)),
    other,
  ),
  stoppingOn: check('stoppingOn', (agent, { world }) => otherAppsOn(world, agent).length > 0, other),
} satisfies Partial<FieldChecks<WhyFacts, Situation>>
