import { type Goal, goalItems } from '#model/lesson/goal.ts'
import { applyPatch, type PatchOperation } from '#model/patch.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import type { Scenario } from '#model/scenario/types.ts'
import { judge } from './judge.ts'

function scenarioOf(document: unknown) {
  const parsed = parseScenario(document)
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.error))
  return parsed.value
}

/** The judge simulates an original only once if it gets the same object. */
const ORIGINALS = new WeakMap<ScenarioDocument, Scenario>()

export function verdictOf(goal: Goal, document: ScenarioDocument, change: readonly PatchOperation[] = []) {
  const patched = applyPatch(document, change)
  if (!patched.ok) throw new Error(patched.error.message)
  const original = ORIGINALS.get(document) ?? scenarioOf(document)
  ORIGINALS.set(document, original)
  const work = judge(goal, original, scenarioOf(patched.value))
  for (;;) {
    const step = work.next()
    if (step.done) return step.value
  }
}

/** The unmet items after a change, each as `KIND:FINDING`; empty if the change solves the goal. */
export function unmet(goal: Goal, document: ScenarioDocument, change: readonly PatchOperation[] = []): string {
  const verdict = verdictOf(goal, document, change)
  if (!verdict) throw new Error('the run is too large')
  const items = goalItems(goal)
  return verdict.items.flatMap(({ met, finding }, i) => (met ? [] : `${items[i]?.kind}:${finding?.is}`)).join(' ')
}

export const act = (atMs: number, action: string, keys: object = {}): PatchOperation => ({
  op: 'add',
  path: '/actions/-',
  value: { atMs, do: action, ...keys },
})
export const set = (path: string, value: unknown): PatchOperation => ({ op: 'add', path, value })
export const replace = (path: string, value: unknown): PatchOperation => ({ op: 'replace', path, value })
export const remove = (path: string): PatchOperation => ({ op: 'remove', path })
export const update = (atMs: number, app: object): PatchOperation =>
  act(atMs, 'updateApp', { framework: 'marathon', app, force: true })
export const onApp = (atMs: number, action: string, app: string, keys: object = {}): PatchOperation =>
  act(atMs, action, { framework: 'marathon', app, force: true, ...keys })
export const addAgent = (atMs: number, keys: object = {}): PatchOperation =>
  act(atMs, 'addAgent', { agent: { id: 'extra', resources: 'cpus:4;mem:4096', ...keys } })
