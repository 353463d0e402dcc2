/** The cards that say, on each host, which apps accept or decline its offer, and why. */
import { parseAmounts } from '#narration/cluster/amounts.ts'
import { ROW_PX } from '#views/flow/sheet.ts'
import { sharedDeclineText, tasksOfRow, verdictText } from '#views/flow/texts.ts'
import type { FlowRow, Verdict } from '#views/flow/types.ts'
import { cardsByHost } from '#views/flow/verdicts.ts'
import { workloadOwner } from '#facts/history/steps.ts'
import { amountText } from '#narration/text/amounts.ts'
import { sum } from 'd3'
import { textWidth } from '../widgets/textWidth.ts'
import { freePlaces } from './drawOffers.ts'
import type { Lane } from './lanes.ts'
import type { Scene } from './scene.ts'
import {
  type CpuRequest,
  headingWidth,
  markedLines,
  MAX_LINES,
  MIN_FULL_PX,
  overflowOf,
  roomOn,
  type Tag,
} from './tag.ts'

/** Undefined unless the offer had too few CPUs. */
function requestOf({ reason }: Verdict): CpuRequest | undefined {
  if (reason?.kind !== 'misfit' || reason.reason !== 'InsufficientCpus' || !reason.needed) return undefined
  return { neededCpus: Number(reason.needed), offeredCpus: Number(reason.offered ?? 0) }
}

function fittingReason(reasonOf: (isShort: boolean) => string, width: number): string {
  const full = reasonOf(false)
  return width >= MIN_FULL_PX && textWidth(full) <= width ? full : reasonOf(true)
}

/** Several apps are listed, with a mark for each, or else one for all. */
function acceptedList(names: readonly string[], width: number): readonly string[] {
  const marked = names.map((name) => `✓ ${name}`)
  const lines = overflowOf(marked, width) === 0 ? marked : ['✓', ...names]
  return lines.length > MAX_LINES ? [...lines.slice(0, MAX_LINES - 1), '…'] : lines
}

function acceptTag(row: FlowRow, verdicts: readonly Verdict[], scene: Scene, host: Lane): Tag {
  const { sheet, words, colorOf } = scene
  const width = roomOn(scene, host.id)
  const tasks = verdicts.flatMap((one) => (one.isAccepted ? tasksOfRow(sheet.run, row, one.tasks) : []))
  const takenCpus = sum(tasks, ({ resources }) => parseAmounts(resources).cpus)
  const tag = { host: host.id, look: 'accepted', places: freePlaces(scene, row, host, takenCpus) } as const
  const names = verdicts.map((one) => verdictText(sheet.run, words, row, one).subject)
  if (names.length > 1) return { ...tag, lines: acceptedList(names, width), isList: true }
  const verdict = verdicts[0] as Verdict
  const reason = fittingReason((isShort) => verdictText(sheet.run, words, row, verdict, isShort).reason, width)
  if (!tasks[0]) return { ...tag, lines: [reason] }
  return {
    ...tag,
    lines: markedLines('✓', names[0] ?? '', reason, width),
    color: colorOf(workloadOwner(tasks[0].workload)),
  }
}

/** Apps with the same cause share a card, which counts them if their names do not fit. */
function declineTag(row: FlowRow, verdicts: readonly Verdict[], scene: Scene, { id: host }: Lane): Tag {
  const { sheet, words } = scene
  const width = roomOn(scene, host)
  const reason = fittingReason((isShort) => sharedDeclineText(words, verdicts, isShort), width)
  const names = words.series(verdicts.map((one) => verdictText(sheet.run, words, row, one).subject))
  if (!names) return { host, look: 'unneeded', lines: [reason] }
  const lines = markedLines('✕', names, reason, width)
  if (verdicts.length === 1) {
    const request = words.hidesCauses ? undefined : requestOf(verdicts[0] as Verdict)
    const cpus = request && amountText(words, 'cpus', request.neededCpus)
    const needs = cpus && words.with('flow').t('tag.needs', { name: `✕ ${names}`, cpus })
    const hasRoom = needs && headingWidth(needs) <= width && textWidth(reason) <= width
    return { host, look: 'refused', lines: hasRoom ? [needs, reason] : lines, request }
  }
  const counted = words.with('flow').t('verdict.apps', { count: verdicts.length })
  return {
    host,
    look: 'refused',
    lines: overflowOf(lines, width) > 0 ? markedLines('✕', counted, reason, width) : lines,
  }
}

/** The cards of one host stand one above the other, and end at the row's arrow. */
export function verdictTags(row: FlowRow, scene: Scene): readonly Tag[] {
  const tagOf = row.kind === 'accept' ? acceptTag : declineTag
  return cardsByHost(row).flatMap((cards) => {
    const host = scene.lanes.byId.get(cards[0]?.[0]?.agent ?? '')
    if (!host) return []
    return cards.map((verdicts, index) => ({
      ...tagOf(row, verdicts, scene, host),
      top: row.height - ROW_PX.tags - (cards.length - 1 - index) * ROW_PX.card,
    }))
  })
}
