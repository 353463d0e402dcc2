/** What the box of each host shows, in step with the rows above it. */
import { groupBy } from '#base/collections.ts'
import { parseAmounts, sumAmounts } from '#narration/cluster/amounts.ts'
import { barsAt, type CpuRange, freeRanges, type Host, isCountedAt, taskBarsOf } from '#views/flow/bars.ts'
import { type Block, blocksOf, usesResources } from '#views/flow/blocks.ts'
import { shownOffersAt } from '#views/flow/openOffers.ts'
import { type MemoryRequest, memoryRequestsAt } from '#views/flow/requests.ts'
import type { QueuedWork } from '#views/flow/schedulers.ts'
import { flowSheetOf } from '#views/flow/sheet.ts'
import { historyOf } from '#facts/history/history.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { sum } from 'd3'
import { barTop } from './scene.ts'

/** All open offers of one host to one framework. */
export interface HostOffer {
  /** The scenario's id. */
  readonly framework: string
  readonly cpus: number
  /** In MB. */
  readonly mem: number
  readonly ranges: readonly CpuRange[]
}

export interface HostContents {
  readonly blocks: readonly Block[]
  /** Accepted tasks whose launch has no row yet. */
  readonly reserved: readonly Block[]
  readonly offers: readonly HostOffer[]
  /** In MB. It includes what is offered. */
  readonly freeMem: number
  /** Set if waiting work needs more than `freeMem`. */
  readonly request: MemoryRequest | undefined
}

/** Returns a function for each host's contents. Only work in `queues` has its request shown. */
export function hostContentsAt(now: TraceMoment, queues: ReadonlyMap<string, readonly QueuedWork[]>) {
  const { ordinal } = now
  const sheet = flowSheetOf(now)
  const { run } = sheet
  const nowY = sheet.yAt(now)
  const launched = barsAt(run, ordinal).filter((bar) => barTop(sheet, bar) <= nowY)
  const { offers: open, acceptedTasks } = shownOffersAt(sheet, now)
  const accepted = (acceptedTasks.size > 0 ? taskBarsOf(run) : []).filter(
    ({ task, to }, index, bars) =>
      acceptedTasks.has(task.id) &&
      // A task can get a further bar later.
      bars.findIndex((bar) => bar.task === task) === index &&
      task.acceptOrdinal <= ordinal &&
      ordinal < to &&
      !launched.some((bar) => bar.task === task),
  )
  const requests = memoryRequestsAt(sheet, ordinal, queues)

  return (host: Host): HostContents => {
    const ownLaunched = launched.filter(({ task }) => task.agent === host.id)
    const ownAccepted = accepted.filter(({ task }) => task.agent === host.id)
    const taken = [...ownLaunched, ...ownAccepted]
      .filter((bar) => isCountedAt(bar, ordinal))
      .flatMap(({ ranges }) => ranges)
    const grants = open.filter(({ agent }) => agent === host.id).map(({ created }) => created)
    const offers = [...groupBy(grants, ({ framework }) => framework)].map(([name, own]) => {
      const { cpus, mem } = sumAmounts(own.map(({ resources }) => parseAmounts(resources)))
      const ranges = cpus > 0 ? freeRanges(taken, cpus, host.cpus) : []
      taken.push(...ranges)
      return { framework: historyOf(now).frameworkIdOfName(name), cpus, mem, ranges }
    })
    const blocks = blocksOf(run, ownLaunched, ordinal)
    const reserved = blocksOf(run, ownAccepted, ordinal)
    const using = [...blocks, ...reserved].filter(({ look }) => usesResources(look))
    const freeMem = Math.max(0, host.mem - sum(using, ({ mem, executorMem }) => mem + executorMem))
    const request = requests.find(({ agent, mem }) => agent === host.id && mem > freeMem)
    return { blocks, reserved, offers, freeMem, request }
  }
}
