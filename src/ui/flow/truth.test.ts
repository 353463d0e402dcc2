// @module-tag long
/** Compares the texts of every row with the trace's records. Only the texts and their records come from Flow. */
import { unique } from '#base/collections.ts'
import { once } from '#base/once.ts'
import { en } from '#content/locales/en/index.ts'
import { makeWords } from '#content/locales/words.ts'
import { explainFlowRow } from '#views/flow/explain.ts'
import { contestedSharesAt, decisionShownAt } from '#views/flow/shares.ts'
import { flowSheetOf } from '#views/flow/sheet.ts'
import { workloadOwner } from '#facts/history/steps.ts'
import { resultAt } from '#narration/result/result.ts'
import { timingAt } from '#narration/result/timing.ts'
import { momentOfRecord } from '#facts/trace/moment.ts'
import { seeds } from '#verification/truth/seeds.fixture.ts'
import { range, sum } from 'd3'
import { afterAll, describe, expect, it } from 'vitest'
import { expectTrueBoxes } from './boxes.fixture.ts'
import { amountOf, APPS, busyRun, interruptedRun, JOBS, sharesBefore } from './busyRun.fixture.ts'
import { labelOf, verdictLines } from './labels.ts'
import { expectTimelyUpdates, recordedRun } from './recordedRun.fixture.ts'

const WORDS = makeWords('en', en)
const NAMES = { marathon: 'Marathon', batch: 'batch' }
const DURATION = /[\d.]+\s(?:ms|s|min)\b(?:\s\d+\ss\b)?/
const STATE_WORDS = {
  TASK_RUNNING: /running$/,
  TASK_FINISHED: /finished$/,
  TASK_KILLED: /killed$/,
  TASK_FAILED: /failed$|had died$/,
  TASK_UNREACHABLE: /unreachable$/,
  TASK_LOST: /lost$/,
  TASK_GONE: /gone$/,
  TASK_DROPPED: /dropped$/,
  TASK_UNKNOWN: /unknown$/,
}

const plain = (text: string): string =>
  text.replace(/\s/g, ' ').replace(/ \((?:(?:\d+ )?messages? lost|delayed)\)$/, '')
const workOf = (taskId: string) => APPS[taskId.split('.')[0]] ?? JOBS[taskId.split('-')[0]]
const percentOf = (share: number): number => Math.round(100 * share + 1e-9)
const offersText = (verb, hosts, verbOfSeveral = verb) =>
  unique(hosts).length === 1 ? `${verb} ${hosts[0]}` : `${verbOfSeveral} ${hosts.length} offers`
const launchedBy = ({ body }) => body.operations.flatMap(({ taskInfos }) => taskInfos)
const statusOf = ({ body }) => body.update?.status
const schedulerOf = ({ from, to }) => `${from} ${to}`.match(/driver:(\w+)/)[1]

function read(document) {
  const { scenario, trace, records } = recordedRun(document)
  const sent = (name: string) => records.filter((record) => record.type === 'sent' && record.name === name)
  const { run, rows } = flowSheetOf({ trace, scenario })
  const offers = sent('ResourceOffersMessage').flatMap(({ i, body }) => body.offers.map((offer) => ({ ...offer, i })))
  const launches = sent('ACCEPT').flatMap((accept) =>
    launchedBy(accept).map((task) => ({
      ...task,
      i: accept.i,
      host: offers.find(({ id }) => id === accept.body.offerIds[0]).hostname,
    })),
  )
  const shown = rows.map((row, index) => {
    const label = labelOf(run, WORDS, row, Infinity)
    return {
      index,
      kind: row.kind,
      stop: row.stop,
      isNewest: row.stop !== rows[index + 1]?.stop,
      hosts: row.lanes,
      rounds: row.rounds.map((i) => records.find(({ id }) => id === records[i].id)),
      label: plain(label),
      lines: verdictLines(run, WORDS, row).map(plain),
      own: row.records.map((i) => records[i]),
      explain: () => explainFlowRow(run, WORDS, row, label),
    }
  })
  return {
    scenario,
    trace,
    records,
    launches,
    sharesAt: (ordinal: number) => {
      const now = momentOfRecord(run, ordinal)
      return contestedSharesAt(now, decisionShownAt(now))
    },
    rowsOf: (...kinds) => shown.filter(({ kind }) => kinds.includes(kind)),
    answeredBy: (calls) => calls.flatMap(({ body }) => offers.filter(({ id }) => body.offerIds?.includes(id))),
    /** Each task's last state in the view of its scheduler. */
    tasksBefore: (ordinal: number) => {
      const steps = records.slice(0, ordinal).filter(({ type, seenBy }) => type === 'task' && seenBy === 'scheduler')
      return [...new Map(steps.map((step) => [step.task, step])).values()]
    },
  }
}

/** A text names each app or job of some tasks, with their number and, if it gives one, their version. */
function expectTasks(text: string, taskIds: readonly string[], launches): void {
  const versionOf = (id: string): string =>
    launches.find(({ taskId }) => taskId === id).command.environment?.VERSION ?? '1'
  const part = /(\d+) (?:of \d+ |old |new )?instances? of (\/\w+)/.exec(text)
  const named = part
    ? [{ name: part[2], count: Number(part[1]) }]
    : [...text.matchAll(/(\/\w+|train|report)(-\d+)?(?: v(\d))?(?: × (\d+))?/g)].map((match) => ({
        name: match[1],
        id: match[2] && match[1] + match[2],
        version: match[3],
        count: Number(match[4] ?? 1),
      }))
  const left = new Set(taskIds)
  for (const { name, id, version, count } of named) {
    const meant = [...left].filter(
      (one) => workOf(one).id === name && (!id || id === one) && (!version || version === versionOf(one)),
    )
    expect(meant.length, text).toBe(count)
    for (const one of meant) left.delete(one)
  }
  const [, more] = /(\d+) (?:more|tasks)/.exec(text) ?? []
  if (more) expect(left.size, text).toBeGreaterThanOrEqual(Number(more))
  else expect([...left], text).toEqual([])
}

/** The apps whose launchers had an instance to place when Marathon declined an offer. */
function waitingAtDecline(records, offerId: string): string[] {
  const call = records.findIndex(({ name, body }) => name === 'declineOffer' && body?.offerId === offerId)
  const changes = records
    .slice(0, call)
    .filter(({ type, of }) => type === 'state' && of.startsWith('marathon/launcher:'))
  const states = new Map(changes.map(({ of, to }) => [of.split(':')[1], to]))
  return [...states.keys()].filter((app) => ['matching', 'backingOff'].includes(states.get(app)))
}

function expectTrueReason({ launches }, { hostname, resources, slaveId }, decline, name: string, reason: string): void {
  const message = `${hostname}: ${name}, ${reason}`
  const work = APPS[name.slice(1)] ?? JOBS[name]
  const [, amount, unit] = /^([\d.,]+) (CPU|MB|GB).* short$/.exec(reason) ?? []
  const resource = unit === 'CPU' ? 'cpus' : 'mem'
  const missing = (work[resource] - amountOf(resources, resource)) / (unit === 'GB' ? 1024 : 1)
  const placed = launches.filter(({ taskId, i }) => workOf(taskId) === work && i < decline.i)
  if (unit) expect(Number(amount.replace(',', '')), message).toBeCloseTo(missing, 0.9)
  else if (reason === 'only one per host')
    expect([name, placed.some((task) => task.slaveId === slaveId)], message).toEqual(['/web', true])
  else if (reason === 'only one per rack')
    expect([name, placed.some(({ host }) => host[0] === hostname[0])], message).toEqual(['/spread', true])
  else if (reason !== 'launch delayed') expect([name, hostname], message).toEqual(['/api', 'agent-2'])
}

function expectTrueDeclines(run): void {
  for (const { lines, own, label } of run.rowsOf('decline', 'repeat')) {
    const unread = [...lines]
    for (const decline of own.filter(({ name }) => name === 'DECLINE')) {
      const [offer] = run.answeredBy([decline])
      const waiting = schedulerOf(decline) === 'marathon' ? waitingAtDecline(run.records, offer.id) : null
      const count = waiting
        ? Math.max(1, waiting.length)
        : unread.filter((line) => line.startsWith(offer.hostname)).length
      const parts = unread.splice(0, count).map((line) => /^(\S+): (?:(\/\w+|train|report), )?(.*)$/.exec(line))
      const named = parts.map(([, host, name, reason]) => `${host} ${name ?? reason}`)
      const expected = (waiting?.length ? waiting : ['not needed']).map((name) => `${offer.hostname} ${name}`)
      if (waiting) expect(named.toSorted(), label).toEqual(expected.toSorted())
      for (const [, , name, reason] of parts) if (name) expectTrueReason(run, offer, decline, name, reason)
    }
    expect(unread, label).toEqual([])
    const [, common] = /: (not enough \w+)$/.exec(label) ?? []
    if (common)
      for (const line of lines) expect(line, label).toMatch(common.endsWith('CPUs') ? /CPUs? short$/ : /B.* short$/)
  }
}

/** Compares Timing's total with the headline throughout a run. Returns how many headlines had a duration. */
function compareTimingWithHeadlines({ trace, scenario }): number {
  const afterActions = scenario.actions.flatMap(({ atMs }) => [900, 3000, 20_000].map((ms) => atMs + ms))
  const times = [...range(0, scenario.untilMs, 5000), scenario.untilMs, ...afterActions].toSorted((a, b) => a - b)
  let compared = 0
  for (const at of times) {
    const now = { trace, scenario, at, ordinal: trace.ordinalAt(at) }
    const { headline = '', subject } = resultAt(now, WORDS) ?? {}
    const [time] = DURATION.exec(headline) ?? []
    if (!subject || !time) continue
    compared += 1
    const { framework, app } = workloadOwner(subject)
    const timing = timingAt(now, WORDS, (owner) => owner.framework === framework && owner.app === app)
    expect(timing?.time, `at ${at} ms: ${headline}`).toBe(time)
  }
  return compared
}

const subsetsOf = (items) => items.reduce((sets, item) => [...sets, ...sets.map((set) => [...set, item])], [[]])

describe.each(seeds(2, { nightly: 60 }))('the rows of a busy run of seed %i', (seed) => {
  const run = once(() => read(busyRun(seed)))

  it('name the tasks, versions and states of their own messages', () => {
    const { rowsOf, launches } = run()
    expect(rowsOf('launch').length).toBeGreaterThan(5)
    for (const { kind, label, own, explain } of rowsOf('launch', 'kill', 'status')) {
      const ids = unique(own.map((one) => statusOf(one)?.taskId ?? one.body.task?.taskId ?? one.body.taskId))
      expectTasks(label.split(': ')[0], ids, launches)
      for (const status of own.map(statusOf).filter(Boolean)) expect(label).toMatch(STATE_WORDS[status.state])
      if (kind !== 'status') continue
      const [, app] = /^(\/\w+) has stopped$/.exec(plain(explain().headline)) ?? []
      const others = run()
        .tasksBefore(own[0].i)
        .filter(({ task, state }) => workOf(task).id === app && state === 'TASK_RUNNING' && !ids.includes(task))
      expect(others, label).toEqual([])
    }
  })

  it('name the hosts of their own messages', () => {
    const { rowsOf, answeredBy } = run()
    for (const { label, own, hosts } of rowsOf('offer')) {
      expect(own.flatMap(({ body }) => body.offers.map(({ hostname }) => hostname))).toEqual(
        expect.arrayContaining(hosts),
      )
      expect(label.split(':')[0]).toBe(offersText('offers', hosts, 'sends'))
    }
    for (const { kind, label, own } of rowsOf('accept', 'decline'))
      expect(label.split(':')[0]).toBe(
        offersText(
          `${kind}s`,
          answeredBy(own).map(({ hostname }) => hostname),
        ),
      )
    for (const { label, lines, own } of rowsOf('accept', 'decline', 'repeat'))
      expect(new Set(lines.map((line) => line.split(':')[0])), label).toEqual(
        new Set(answeredBy(own).map(({ hostname }) => hostname)),
      )
    for (const { label, own, hosts } of rowsOf('action'))
      if (own[0].agent) expect([label, hosts]).toEqual([expect.stringContaining(own[0].agent), [own[0].agent]])
  })

  it('count the pings that a host has missed since its last answer', () => {
    const { rowsOf, records } = run()
    const hasLostPing = records.some(({ type, name }) => type === 'lost' && name === 'PingSlaveMessage')
    expect(rowsOf('ping').length > 0).toBe(hasLostPing)
    for (const { label, own } of rowsOf('ping'))
      for (const { i, to } of own) {
        const isReset = (one) =>
          one.do === 'crashMaster' || (one.type === 'delivered' && one.name === 'PongSlaveMessage' && one.from === to)
        const since = records.slice(records.slice(0, i).findLastIndex(isReset), i + 1)
        const missed = since.filter((one) => one.type === 'lost' && one.name === 'PingSlaveMessage' && one.to === to)
        expect(label).toBe(`ping ${missed.length} of 5: no answer`)
      }
  })

  it('give each app its own reason for an accept', () => {
    const { rowsOf, answeredBy, launches } = run()
    for (const { lines, own } of rowsOf('accept')) {
      const launched = own.flatMap((call) =>
        launchedBy(call).map(({ taskId }) => ({ taskId, host: answeredBy([call])[0].hostname })),
      )
      const placed = new Set()
      for (const line of lines) {
        const [, host, subject, name, reason] = /^(\S+): ((\/?[a-z]+).*?), ((?:fits|first|next).*)$/.exec(line)
        const ids = launched.filter((one) => one.host === host && workOf(one.taskId).id === name)
        expectTasks(
          subject,
          ids.map(({ taskId }) => taskId),
          launches,
        )
        const byRule = { '/web': 'fits, one per host', '/api': 'fits, hostname allowed' }[name]
        expect(reason, line).toBe(byRule ?? `${placed.has(name) ? 'next' : 'first'} offer that fits`)
        placed.add(name)
      }
      expect(lines).toHaveLength(unique(launched.map(({ host, taskId }) => host + workOf(taskId).id)).length)
    }
  })

  it('give each waiting app a reason for a decline that holds for that offer', () => expectTrueDeclines(run()))

  it('agree with the hosts’ hatching, cells and memory', () => expectTrueBoxes(run()))

  it('show a status update in the Overview when it is sent', () => expectTimelyUpdates(run()))

  it('come with a headline whose duration is Timing’s total', () => {
    expect(compareTimingWithHeadlines(run())).toBeGreaterThan(0)
  })

  it('count only whole rounds of declines, each once', () => {
    const { rowsOf, answeredBy, records } = run()
    const declined = answeredBy(records.filter(({ type, name }) => type === 'sent' && name === 'DECLINE'))
    const counted = rowsOf('repeat').flatMap(({ label, rounds }) => {
      const messages = unique(answeredBy(rounds).map(({ i }) => i))
      expect(Number(/(\d+) times/.exec(label)?.[1] ?? 1), label).toBe(messages.length)
      for (const { id, resources } of messages.flatMap((i) => records[i].body.offers)) {
        expect(
          declined.some((offer) => offer.id === id),
          label,
        ).toBe(true)
        if (label.includes('without CPUs')) expect(amountOf(resources, 'cpus')).toBe(0)
      }
      return messages
    })
    expect(counted).toEqual(unique(counted))
  })

  it('give the shares that the allocator compared, in the order of its decisions', () => {
    const { rowsOf, records } = run()
    const allocationOf = ({ own }) =>
      records.slice(0, own[0].i).findLast(({ type, grants }) => type === 'allocation' && grants.length > 0)
    const contested = rowsOf('offer').filter(({ label }) => label.includes(':'))
    expect(contested.length).toBeGreaterThan(0)
    for (const row of contested) {
      const { label, own, hosts, index, explain } = row
      const allocation = allocationOf(row)
      const winner = schedulerOf(own[0])
      const rival = winner === 'batch' ? 'marathon' : 'batch'
      const amounts = [...label.matchAll(/(\d+)%/g)].map(([, percent]) => Number(percent))
      if (amounts.length === 0) {
        const isSkipped = (host) => allocation.refusals.some((one) => one.framework === rival && one.agent === host)
        if (/is asking|asked first/.test(label)) expect(label).toContain(` ${NAMES[winner]} `)
        else if (!label.includes('slightly'))
          expect([label, hosts.every(isSkipped)]).toEqual([expect.stringContaining(NAMES[rival]), true])
        continue
      }
      const shareOf = sharesBefore(records, allocation.i)
      const sameAllocation = rowsOf('offer').filter((other) => allocationOf(other) === allocation)
      const hostsOf = (rows) => rows.flatMap((other) => other.hosts)
      const above = hostsOf(sameAllocation.filter((other) => other.index < index))
      // A grant without a row of its own may have come at any point.
      const undrawn = allocation.grants.filter(({ agent }) => !hostsOf(sameAllocation).includes(agent))
      const possible = subsetsOf(undrawn).map((more) => {
        const granted = [...allocation.grants.filter(({ agent }) => above.includes(agent)), ...more]
        return [winner, rival].map((framework) => shareOf(framework, granted))
      })
      expect(
        possible.map((pair) => pair.map(percentOf)),
        label,
      ).toContainEqual(amounts)
      const [first, second] = amounts
      const boxes = run().sharesAt(row.stop)
      if (row.isNewest && boxes.length > 0)
        expect(
          boxes.map(({ framework, share, turn }) => [framework, percentOf(share), turn !== null]),
          label,
        ).toEqual([
          [winner, first, true],
          [rival, second, false],
        ])
      expect(plain(explain().sentences[0])).toMatch(new RegExp(`\\b${first}% [<=] ${second}%`))
    }
  })

  it('stand below the rows of their causes', () => {
    const { rowsOf, answeredBy, launches, records } = run()
    const indexOf = (kind, ordinal, host?) =>
      rowsOf(kind).find(({ own, hosts }) => own.some(({ i }) => i === ordinal) && (!host || hosts.includes(host)))
        ?.index
    for (const { label, own, index } of rowsOf('accept', 'decline'))
      for (const { i, hostname } of answeredBy(own)) expect(indexOf('offer', i, hostname), label).toBeLessThan(index)
    for (const { label, own, index } of rowsOf('launch'))
      for (const { i, body } of own) {
        const accept = records[launches.findLast((task) => task.taskId === body.task.taskId && task.i < i).i]
        // The launch of a background job stands for its accept too.
        const above = indexOf('accept', accept.i) ?? (workOf(body.task.taskId) === JOBS.report ? -1 : Infinity)
        expect(above, label).toBeLessThan(index)
      }
  })
})

describe.each(seeds(2, { nightly: 40 }))('the rows of an interrupted launch of seed %i', (seed) => {
  const steps = range(4, 13)
  const timedHeadlines: number[] = []

  it.each(steps)('agree with the trace after a fault at step %i', (step) => {
    const run = read(interruptedRun(seed, step))
    const lines = run.rowsOf('decline').flatMap((row) => row.lines)
    for (const reason of [/wide, .* CPUs short/, /deep, .*B.* short/, /spread, only one per rack/])
      expect(lines).toContainEqual(expect.stringMatching(reason))
    expectTrueDeclines(run)
    expectTrueBoxes(run)
    expectTimelyUpdates(run)
    timedHeadlines.push(compareTimingWithHeadlines(run))
  })

  // After some faults, no headline has a duration.
  afterAll(() => {
    if (timedHeadlines.length === steps.length) expect(sum(timedHeadlines)).toBeGreaterThan(0)
  })
})
