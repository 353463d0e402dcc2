/** The outage, shortfall, surplus or wait that a result reports. The diagram marks it with a bracket. */
import { sum } from 'd3'
import { IN_FLIGHT_MS } from '#facts/history/steps.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { gapsOf, type Impact } from './impacts.ts'
import { isWaiting, type Phase } from './phases.ts'

export interface Measure {
  readonly kind: 'down' | 'degraded' | 'serving' | 'surplus' | 'waiting'
  readonly periods: readonly { readonly fromMs: number; readonly toMs: number; readonly open?: boolean }[]
  /** Null if the result gives no duration. */
  readonly ms: number | null
  /** For `serving` and `surplus`: how many instances served, and how many should have. */
  readonly count?: number
  readonly expected?: number
}

export function measureOfImpact(impact: Impact, now: TraceMoment): Measure {
  const { severity, downMs, shortMs, lowest, fewestMs, isOpen } = impact
  const periods = gapsOf(impact, now)
  if (severity === 'isDown' || severity === 'wasDown') return { kind: 'down', periods, ms: downMs }
  if (isOpen) return { kind: 'degraded', periods, ms: null }
  const wasSteady = Math.round(fewestMs / 1000) === Math.round(shortMs / 1000)
  return wasSteady
    ? { kind: 'serving', periods, ms: fewestMs, count: lowest.serving, expected: lowest.wanted }
    : { kind: 'degraded', periods, ms: shortMs }
}

/** Null for a launch that was quick, or only waited for the next offer. */
export function measureOfLaunch(phases: readonly Phase[], toMs: number): Measure | null {
  if (!phases.some(({ kind }) => isWaiting(kind) && kind !== 'offer' && kind !== 'stopping')) return null
  const ms = sum(phases, (phase) => phase.ms)
  return ms < IN_FLIGHT_MS ? null : { kind: 'waiting', periods: [{ fromMs: toMs - ms, toMs }], ms }
}
