/**
 * Limits the time that the Overview spends on diagnoses. A diagnosis finds out why a workload (an app or job) waits,
 * and has to visit every agent. So in a large, busy cluster we diagnose later, when fewer workloads still wait.
 */
import { affordableDiagnoses, NORMAL_WAIT_MS } from '#facts/history/thresholds.ts'
import type { Scan } from './scan.ts'

/** Many workloads finish within seconds, so we count the unfinished ones only shortly before a diagnosis is due. */
const COUNT_AFTER_MS = NORMAL_WAIT_MS - 2000

export function canDiagnoseAll({ scenario }: Scan, unfinishedCount: number): boolean {
  return unfinishedCount <= affordableDiagnoses(scenario, 'scan')
}

/**
 * How long a workload must wait for its first diagnosis; null if it is too early to decide. For example, 100 agents and
 * 30 workloads need three times the budget, so the delay is three times the normal one.
 */
export function diagnosisDelayMs({ scenario }: Scan, unfinishedCount: number, waitedMs: number): number | null {
  if (waitedMs < COUNT_AFTER_MS) return null
  return NORMAL_WAIT_MS * Math.max(1, unfinishedCount / affordableDiagnoses(scenario, 'scan'))
}
