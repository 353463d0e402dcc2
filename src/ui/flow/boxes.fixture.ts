/** Checks the hosts' boxes at every row against the messages of the rows above, and against the master's accounts. */
import { agentViews } from '#narration/cluster/agents.ts'
import { hostsAt } from '#views/flow/bars.ts'
import { usesResources } from '#views/flow/blocks.ts'
import { queuedIn } from '#views/flow/schedulers.ts'
import { flowSheetOf } from '#views/flow/sheet.ts'
import { momentOfRecord } from '#facts/trace/moment.ts'
import { sum } from 'd3'
import { expect } from 'vitest'
import { amountOf, APPS, JOBS } from './busyRun.fixture.ts'
import { hostContentsAt } from './hostContents.ts'

const workOf = (taskId: string) => APPS[taskId.split('.')[0]] ?? JOBS[taskId.split('-')[0]]
const idsOf = (blocks) => blocks.flatMap(({ tasks }) => tasks.map(({ id }) => id))
const widthOf = ({ ranges }): number => sum(ranges, ({ from, to }) => to - from)

/** Follows the offers and the accepted tasks through the messages of one row. */
function readRow(row, records, open: Map<string, object>, accepted: Set<string>): void {
  for (const { name, body, to, id } of row.records.map((i) => records[i])) {
    if (row.kind === 'offer')
      for (const offer of body.offers.filter(({ hostname }) => row.lanes.includes(hostname)))
        open.set(offer.id, { ...offer, framework: /driver:(\w+)/.exec(to)[1] })
    if (name === 'RunTaskMessage') accepted.delete(body.task.taskId)
    if (name !== 'ACCEPT' && name !== 'DECLINE') continue
    if (!records.some((one) => one.type === 'delivered' && one.id === id)) continue
    const wasOpen = body.offerIds.filter((offerId) => open.delete(offerId)).length > 0
    for (const { taskInfos } of (wasOpen && body.operations) || [])
      for (const task of taskInfos) accepted.add(task.taskId)
  }
}

export function expectTrueBoxes({ trace, scenario, records }): void {
  const { run, rows } = flowSheetOf({ trace, scenario })
  const rescinds = records.filter(({ type, name }) => type === 'sent' && name === 'RescindResourceOfferMessage')
  const crashes = records.filter((record) => record.do === 'crashMaster')
  const open = new Map()
  const accepted = new Set<string>()
  let hatchedCount = 0
  for (const [index, row] of rows.entries()) {
    readRow(row, records, open, accepted)
    // The master's box shows a crash at once, even if a message that was under way has the newest row.
    const hasCrashed = crashes.some(({ i }) => i <= row.stop && row.records[0] <= i)
    if (hasCrashed) open.clear()
    for (const { i, body } of rescinds) if (i <= row.stop) open.delete(body.offerId)
    if (rows[index + 1]?.stop === row.stop) continue
    const now = momentOfRecord(run, row.stop)
    const contentsOf = hostContentsAt(now, new Map([['marathon', queuedIn(now, 'marathon')]]))
    for (const host of hostsAt(now)) {
      const message = `${host.id} at row ${index}, ${row.kind} at ${now.at} ms`
      const { blocks, reserved, offers, freeMem, request } = contentsOf(host)
      for (const { id: framework } of scenario.frameworks) {
        const own = [...open.values()].filter((one) => one.hostname === host.id && one.framework === framework)
        const [cpus, mem] = ['cpus', 'mem'].map((name) => sum(own, ({ resources }) => amountOf(resources, name)))
        const hatched = offers.filter((offer) => offer.framework === framework)
        expect(
          hatched.map((offer) => [widthOf(offer), offer.mem]),
          message,
        ).toEqual(own.length > 0 ? [[cpus, mem]] : [])
        hatchedCount += hatched.length
      }
      const isOnHost = (taskId: string): boolean =>
        records.some((one) => one.type === 'task' && one.task === taskId && one.agent === host.id)
      expect(idsOf(reserved).toSorted(), message).toEqual([...accepted].filter(isOnHost).toSorted())
      const using = idsOf([...blocks, ...reserved].filter(({ look }) => usesResources(look)))
      expect(freeMem, message).toBe(Math.max(0, host.mem - sum(using, (id) => workOf(id).mem)))
      if (request) expect(request.mem, message).toBe(APPS[request.name.slice(1)].mem)
      const cells = [...blocks, ...reserved, ...offers].flatMap(({ ranges }) => ranges)
      const isOverlapped = ({ from, to }) => cells.filter((other) => other.from < to && from < other.to).length > 1
      const { status } = agentViews(now).find(({ id }) => id === host.id)
      if (status === 'active') expect(offers.flatMap(({ ranges }) => ranges).filter(isOverlapped), message).toEqual([])
    }
  }
  expect(hatchedCount).toBeGreaterThan(0)

  // In the end, the boxes have caught up with the master.
  const end = { trace, scenario, ordinal: trace.count - 1, at: scenario.untilMs }
  for (const { id, status, total, unused } of agentViews(end))
    if (status === 'active') expect(hostContentsAt(end, new Map())({ id, ...total }).freeMem, id).toBe(unused.mem)
}
