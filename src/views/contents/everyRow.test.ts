// @module-tag long
import { makeWords } from '#content/locales/words.ts'
import { zh } from '#content/locales/zh/index.ts'
import { SCENARIOS } from '#content/scenarios/index.ts'
import { baseComponentOf } from '#model/roles.ts'
import { describe, expect, it } from 'vitest'
import { runOf, WORDS } from '../diagram/diagram.fixture.ts'
import { MAX_AGENTS, MAX_BLOCKS } from './card.ts'
import { cardOf } from './cardOf.ts'
import { OVERVIEW } from './contents.fixture.ts'
import { contentsOf } from './contents.ts'
import { withDecisions } from './decisions.fixture.ts'

const CHINESE = makeWords('zh', zh)

/** The kinds of contents that a message must have, if it is a row's first. */
const EXPECTED = {
  ResourceOffersMessage: ['offer', 'shares'],
  OFFERS: ['offer', 'shares'],
  offerCallback: ['offer', 'shares'],
  resourceOffers: ['offer', 'shares'],
  DECLINE: ['decline'],
  declineOffer: ['decline'],
  RunTaskMessage: ['launch'],
  RunTaskGroupMessage: ['launch'],
  LAUNCH_GROUP: ['launch'],
  launchTask: ['launch'],
  KillTaskMessage: ['kill'],
  StatusUpdateMessage: ['status', 'check'],
  statusUpdate: ['status'],
}

/** All values with a key, at any depth. */
function valuesOf(json, key) {
  if (typeof json !== 'object' || json === null) return []
  return Object.entries(json).flatMap(([name, value]) => (name === key ? [value] : valuesOf(value, key)))
}

/** Reads `cpus(web):1;mem:128` without the model's parser. */
function amountIn(texts, resource) {
  const parts = texts.flatMap((text) => text.split(';')).filter((part) => new RegExp(`^${resource}\\b`).test(part))
  return round(parts.reduce((sum, part) => sum + Number(part.slice(part.lastIndexOf(':') + 1)), 0))
}

const round = (value) => Math.round(value * 1000) / 1000
const total = (items, valueOf) => round(items.reduce((sum, item) => sum + valueOf(item), 0))
/** The containers of a pod and the processes of a taskgroup are one instance. */
const instanceOf = (id) => id.replace(/(\.instance-[0-9a-f-]{36}).*/, '$1').replace(/^(\d{19})\.\d+\./, '$1.')

describe.each(SCENARIOS.map(({ id }) => id))('in %s', (id) => {
  const { result: run, decisions } = withDecisions(() => runOf(id))
  const { trace, scenario, end } = run
  const rows = [OVERVIEW, ...[1, 2, 3].map((depth) => ({ depth, follow: { kind: 'all' } }))]
    .flatMap((view) => run.rows(view))
    .map((row) => {
      const ordinal = Math.min(end, row.completeOrdinal)
      const contents = contentsOf({ trace, scenario, ordinal, at: trace.at[ordinal], owner: row.owner }, row)
      const sent = [...new Set(row.events?.records ?? row.records)].filter((i) => trace.typeOf(i) === 'sent')
      return { row, contents, sent, bodies: contents ? sent.map((i) => trace.body(i)) : [], at: trace.at[ordinal] }
    })
  const rowsOf = (...kinds) => rows.filter(({ contents }) => kinds.includes(contents?.kind))

  /** An offer's id is used again only after a failover, so the newest before a record is meant. */
  const offers = []
  for (let i = 0; i <= end; i += 1)
    if (trace.typeOf(i) === 'sent' && /^(?:ResourceOffersMessage|OFFERS)$/.test(trace.nameAt(i)))
      offers.push(...trace.body(i).offers)
  const answered = (bodies) => {
    const ids = [...valuesOf(bodies, 'offerIds').flat(), ...valuesOf(bodies, 'offerId')]
    return offers.filter((offer) => ids.includes(offer.id))
  }
  const amountsByAgent = (list) =>
    [...new Set(list.map((offer) => offer.hostname ?? offer.agent))].sort().map((agent) => {
      const own = list.filter((offer) => (offer.hostname ?? offer.agent) === agent).map(({ resources }) => resources)
      return [agent, amountIn(own, 'cpus'), amountIn(own, 'mem')]
    })
  const drawnAmounts = (contents) =>
    contents.offers.map(({ agent, amounts }) => [agent, amounts.cpus, amounts.mem]).sort(([a], [b]) => (a < b ? -1 : 1))

  it('every offer, decline, launch, kill and status has contents', () => {
    const lacking = rows.filter(({ row, contents, sent: [first] }) => {
      const kinds = row.hops.length > 0 && first !== undefined && EXPECTED[trace.nameAt(first)]
      return kinds && !kinds.includes(contents?.kind)
    })
    expect(lacking.map(({ row }) => row.label)).toEqual([])
  })

  it('offers and declines have the amounts of their records', () => {
    for (const { contents, bodies } of rowsOf('offer'))
      expect(drawnAmounts(contents)).toEqual(amountsByAgent(valuesOf(bodies, 'offers').flat()))
    for (const { contents, bodies } of rowsOf('decline')) {
      expect(drawnAmounts(contents)).toEqual(amountsByAgent(answered(bodies)))
      for (const { reason, amounts } of contents.offers.filter((one) => one.reason?.reason === 'InsufficientCpus')) {
        expect(Number(reason.offered)).toBeLessThan(Number(reason.needed))
        expect(Number(reason.offered)).toBeLessThanOrEqual(amounts.cpus)
      }
    }
  })

  it('an accept has the tasks of its records, and the rest of their offers', () => {
    for (const { contents, bodies } of rowsOf('accept')) {
      const launching = bodies.filter((body) => valuesOf(body, 'taskId').length > 0)
      const tasks = [...valuesOf(launching, 'taskInfos'), ...valuesOf(launching, 'tasks')].flat()
      const groupExecutors = valuesOf(launching, 'operations').flatMap((all) =>
        all.flatMap((one) => one.executor ?? []),
      )
      for (const resource of ['cpus', 'mem']) {
        const asked = amountIn(
          [...tasks, ...groupExecutors].map(({ resources }) => resources),
          resource,
        )
        const offered = amountIn(
          answered(launching).map(({ resources }) => resources),
          resource,
        )
        const groups = contents.offers.flatMap((offer) => offer.groups)
        expect(total(groups, ({ each, count }) => each[resource] * count)).toBe(asked)
        expect(total(contents.offers, ({ amounts }) => amounts[resource])).toBe(offered)
        const rest = total(contents.offers, (offer) => offer.rest[resource])
        if (tasks.some(({ executor }) => executor)) expect(rest).toBeLessThanOrEqual(round(offered - asked))
        else expect(rest).toBe(Math.max(0, round(offered - asked)))
      }
    }
  })

  it('a launch, a kill and a status have the instances and the state of their records', () => {
    for (const { row, contents, bodies } of rowsOf('launch', 'kill', 'status')) {
      const ids = valuesOf(bodies, 'taskId').map(instanceOf)
      const isTaskGroup = valuesOf(bodies, 'taskGroup').length > 0
      const count = total(contents.groups, (group) => group.count)
      if (ids.length > 0 && !isTaskGroup) expect([row.label, count]).toEqual([row.label, new Set(ids).size])
      if (contents.kind === 'status')
        expect([...valuesOf(bodies[0], 'state'), ...valuesOf(bodies[0], 'taskStatus')]).toContain(contents.state)
    }
  })

  it('a request for an app has the size and the number that its record names', () => {
    for (const { contents, bodies, sent } of rowsOf('request')) {
      if (trace.nameAt(sent[0]) !== 'POST /v2/apps' || sent.length > 1) continue
      const { cpus = 1, mem = 128, instances = 1 } = bodies[0].body
      expect(contents.groups).toMatchObject([{ count: instances, each: { cpus, mem }, change: 'added' }])
    }
  })

  it('shares are those of the allocator’s decision', () => {
    // The allocator knows a framework by the id that the master has sent to its scheduler.
    const names = new Map()
    for (let i = 0; i <= end; i += 1)
      if (trace.typeOf(i) === 'sent' && /^(?:Framework(?:Re)?registeredMessage|SUBSCRIBED)$/i.test(trace.nameAt(i)))
        names.set(trace.body(i).frameworkId, baseComponentOf(trace.toAt(i)))
    const includes = (ids, { framework }) => ids.some((one) => names.get(one) === framework)
    const shown = rowsOf('shares')
    if (id === 'two-frameworks') expect(shown.length).toBeGreaterThan(10)
    for (const { row, contents, sent } of shown) {
      const { agent, rivals } = contents
      const winner = rivals.find(({ isWinner }) => isWinner)
      const isOwnGrant = (grant) => grant.agent === agent && grant.framework === winner.framework
      let allocation = row.decision?.allocation ?? sent[0]
      while (trace.typeOf(allocation) !== 'allocation' || !trace.body(allocation).grants.some(isOwnGrant))
        allocation -= 1
      const { levels, filtered } = decisions.find(
        (one) => one.run === trace.body(allocation).run && one.agent === agent && includes([one.winner], winner),
      )
      const standings = levels.map((siblings) =>
        rivals.map((rival) => {
          const { share, weight } = siblings.find(({ frameworks }) => includes(frameworks, rival)) ?? {}
          // A framework with several roles may be filtered in one, and win in another.
          return [round(share), weight, !rival.isWinner && includes(filtered, rival)]
        }),
      )
      const isFiltered = ({ skipReason }) => skipReason === 'Filtered' || skipReason === 'UnusedRest'
      expect(standings, row.label).toContainEqual(rivals.map((one) => [round(one.share), one.weight, isFiltered(one)]))
      for (const { share, offeredShare } of rivals) expect(offeredShare ?? 0).toBeLessThanOrEqual(share)
      const eligible = rivals.filter(({ skipReason }) => skipReason === null)
      expect(eligible[0]).toBe(winner)
      expect(Math.min(...eligible.map(({ share, weight }) => share / weight))).toBe(winner.share / winner.weight)
    }
  })

  it('every card is complete in both languages, and keeps to its limits', () => {
    const faulty = rows.filter(({ contents, at }) =>
      [WORDS, CHINESE].some((words) => {
        if (!contents) return false
        const card = cardOf(words, contents, at)
        const bars = card.lines.filter(({ pieces }) => pieces)
        const isOutside = ({ from, size }) => !(from > -1e-6 && size >= 0 && from + size < 1 + 1e-6)
        return (
          /\{\w+\}|undefined|NaN|\[object/.test(JSON.stringify(card)) ||
          bars.length > MAX_AGENTS ||
          bars.some(({ pieces, isCounted }) => pieces.some(isOutside) || (isCounted && pieces.length > MAX_BLOCKS))
        )
      }),
    )
    expect(faulty.map(({ row }) => row.label)).toEqual([])
  })
})
