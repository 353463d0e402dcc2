/** Clusters with a waiting app, one for each reason. Based on public incidents; agents have Mesos' default ports. */
import { explain } from '#facts/why/explain.ts'
import { applyPatch } from '#model/patch.ts'
import type { Fix } from '#model/fixes.ts'
import type { Subject } from '#model/explanation.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import { simulate } from '#sim/simulate.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { budgetOf } from './budget.ts'
import { explainWithFixes } from './explainWithFixes.ts'

type Agents = Readonly<Record<string, unknown>>[]

export function submit(atMs: number, app: Readonly<Record<string, unknown>>) {
  return { atMs, do: 'submitApp', framework: 'marathon', app: { cmd: 'sleep 600', ...app } }
}

export function cluster(agents: Agents, actions: readonly unknown[], more: Readonly<Record<string, unknown>> = {}) {
  const frameworks = [{ id: 'marathon', kind: 'marathon', role: '*' }]
  return { version: 1, agents, frameworks, actions, untilMs: 60_000, ...more } as unknown as ScenarioDocument
}

export function momentOf(document: ScenarioDocument, atMs: number): TraceMoment {
  const parsed = parseScenario(document)
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.error))
  const { trace } = simulate(parsed.value)
  return { trace, scenario: parsed.value, ordinal: trace.ordinalAt(atMs), at: atMs }
}

/** Number of running instances with a fix, at its launch or at the moment of the question. */
export function runningWith(document: ScenarioDocument, subject: Subject, atMs: number, fix: Fix | undefined): number {
  const patched = applyPatch(document, fix?.change ?? [])
  if (!patched.ok) throw new Error(patched.error.message)
  const untilMs = Math.max(atMs, fix?.launchesAtMs ?? 0) + 10
  return explain(momentOf({ ...(patched.value as ScenarioDocument), untilMs }, untilMs), subject).instances.running
}

export function runOf(document: ScenarioDocument) {
  return momentOf(document, 0).trace
}

/** The answer of `mesoscope explain` for an app at a moment. */
export function explainAt(document: ScenarioDocument, app: string, atMs: number) {
  return explainWithFixes(document, momentOf(document, atMs), { app })
}

/** For a test of causes and fixes. The forecast, which could simulate an hour, sees only whether the wait ends soon. */
export function explainWithShortForecast(document: ScenarioDocument, moment: TraceMoment, subject: Subject) {
  return explainWithFixes(document, moment, subject, { ...budgetOf(moment.scenario), nextEvents: 1500 })
}
