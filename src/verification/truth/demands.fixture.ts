/** What one more launch of a waiting workload asks of an offer, by its scheduler's own matching. */
import { toMilli } from '#model/resources.ts'
import { SCALARS } from '#model/shortages.ts'
import { batchSize } from '#sim/components/batch/data.ts'
import { firstFit } from '#sim/components/batch/fit.ts'
import { needsOf } from '#sim/components/bcs/scheduler/fit.ts'
import { prepareRequirements } from '#sim/components/marathon/fit.ts'
import type { World } from './world.fixture.ts'

/** What Marathon's own matching asks of an offer for the instances that wait. */
export function marathonDemands({ marathon, waiting }: World) {
  return marathon ? waiting.map(({ spec }) => prepareRequirements(spec.app, marathon).demand) : []
}

/** Whether a job's next launch fits an offer with this much of one resource, and plenty of all others. */
function jobFits({ batch, workload, now }: World, resource: string, amount: number): boolean {
  const job = batch?.store.batches.filter((one) => one.spec.id === workload.id && one.next < batchSize(one.spec)) ?? []
  const scalars = SCALARS.map((name) => `${name}:${name === resource ? amount / 1000 : 1e9}`)
  return firstFit(job, `${scalars.join(';')};ports:[1-60000]`, now).length > 0
}

/** Whether one more launch, with its executor and volumes, takes exactly so many thousandths of a resource. */
export function isDemand(world: World, resource: string, amount: number): boolean {
  const name = SCALARS.find((one) => one === resource)
  if (!name || amount <= 0) return false
  if (world.batch) return jobFits(world, name, amount) && !jobFits(world, name, amount - 1)
  const process = world.bcs?.store.apps.get(world.workload.id)?.spec
  if (process) return name !== 'gpus' && toMilli(needsOf(process)[name]) === amount
  return marathonDemands(world).some(({ scalars }) => scalars[name] === amount)
}

/** The fixed ports and the number of dynamic ones that one more launch takes. */
export function portDemands(world: World) {
  const process = world.bcs?.store.apps.get(world.workload.id)?.spec
  const jobs = world.batch?.store.batches.filter(({ spec }) => spec.id === world.workload.id) ?? []
  const counts = process
    ? [needsOf(process).ports]
    : jobs.map(({ spec }) => spec.ports * (spec.group ? batchSize(spec) : 1))
  return [...marathonDemands(world), ...counts.map((anyPorts) => ({ fixedPorts: [], anyPorts }))]
}
