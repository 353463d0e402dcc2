/** The cards that fill up as time passes: of a wait, and of a failing health check. `atMs` is the time to show. */
import { clamp } from '#base/clamp.ts'
import { range } from 'd3'
import * as card from './card.ts'
import type { Card, CardWords, Line, Piece } from './card.ts'
import type { CheckContents, WaitContents } from './types.ts'

const CROSS = ['✕']

function pingsCard(words: CardWords, { fromMs, dueMs, parts }: WaitContents, filled: number): Card {
  const missed = Math.floor(filled * parts + 1e-9)
  const name =
    missed < parts ? words.t('pings.open', { number: missed + 1, parts }) : words.t('pings', { missed, parts })
  const slots = parts > card.MAX_BLOCKS ? 1 : parts
  const pieces = range(slots).flatMap((slot): Piece[] => {
    const [from, size, own] = [slot / slots, 1 / slots, clamp(filled * slots - slot, 0, 1)]
    const track: Piece = { from, size, look: 'track', color: null }
    const labels = own > 1 - 1e-9 ? CROSS : []
    return own > 0 ? [track, { from, size: size * own, look: 'faded', color: 'trouble', labels }] : [track]
  })
  const note = words.t('pings.each', { time: words.duration((dueMs - fromMs) / parts) })
  return { lines: [{ name, note }, { pieces }], brief: { pieces, note: name }, text: words.series([name, note]) }
}

export function waitCard(words: CardWords, wait: WaitContents, atMs: number): Card {
  const { timer, fromMs, dueMs, owner } = wait
  const filled = clamp((atMs - fromMs) / (dueMs - fromMs), 0, 1)
  if (timer === 'pings') return pingsCard(words, wait, filled)
  const seconds = (ms: number): string => words.number(ms / 1000, dueMs - fromMs < 10_000 ? 1 : 0)
  const name = words.t(`wait.${timer}`)
  const note = words.t('waited', { part: seconds(filled * (dueMs - fromMs)), total: seconds(dueMs - fromMs) })
  const track: Piece = { from: 0, size: 1, look: 'track', color: null }
  const pieces: Piece[] = filled > 0 ? [track, { from: 0, size: filled, look: 'solid', color: owner }] : [track]
  return { lines: [{ name, note }, { pieces }], brief: { name, pieces, note }, text: name + words.colon + note }
}

export function checkCard(words: CardWords, { instance, failures, limit }: CheckContents, atMs: number): Card {
  const past = failures.filter((failure, index) => index === 0 || failure.atMs <= atMs)
  const counted = past.filter(({ isCounted }) => isCounted).length
  const name = words.t('failures', { count: counted || past.length })
  const consequence = limit === null ? words.t('check.never') : words.t('check.limit', { count: limit })
  const note = counted === 0 ? words.t('check.grace') : consequence
  const crosses = Math.min(card.MAX_BLOCKS, counted || past.length)
  // The block and the slots keep their places while crosses are added.
  const slots = counted > 0 && limit !== null ? clamp(limit, crosses, card.MAX_BLOCKS) : card.MAX_BLOCKS
  const [blockSize, size] = [0.3, 0.68 / card.MAX_BLOCKS]
  const marks = range(counted > 0 ? slots : crosses).map((slot): Piece => {
    const place = { from: 1 - (card.MAX_BLOCKS - slot) * size, size }
    if (slot >= crosses) return { ...place, look: 'track', color: null }
    return { ...place, look: counted > 0 ? 'solid' : 'faded', color: 'trouble', labels: CROSS }
  })
  const block: Piece = {
    from: 0,
    size: blockSize,
    look: 'faded',
    color: instance.owner,
    labels: card.labelsOf(words, instance),
  }
  const bar: Line = { pieces: [block, ...marks] }
  const text = card.nameOf(words, instance) + words.colon + words.series([name, note])
  return { lines: [{ name, note }, bar], brief: { ...bar, note: name }, text }
}
