/** Describes how the agents of two compared runs differ. It reads the parsed agents, as an edit may split a group. */
import { groupBy } from '#base/collections.ts'
import { forBothSides, SIDES } from '#views/compare/chapters.ts'
import { type ChangedValue, changedValues } from '#views/compare/edits.ts'
import { amountText } from '#narration/text/amounts.ts'
import { formatResources, scalarMilli } from '#model/resources.ts'
import { SCALARS } from '#model/shortages.ts'
import type { CompareWords, Runs } from './compareWords.ts'
import { MAX_LISTED, shortList } from './sentences.ts'

/** `others`: the differences that no sentence names. */
export function agentEdits(words: CompareWords, runs: Runs) {
  const agents = forBothSides((side) => new Map(runs[side].scenario.agents.map((agent) => [agent.id, agent])))
  const resized: { id: string; a: string; b: string }[] = []
  const others: ChangedValue[] = []
  for (const [id, left] of agents.left) {
    const right = agents.right.get(id)
    if (!right) continue
    const names = SCALARS.filter((name) => scalarMilli(left.resources, name) !== scalarMilli(right.resources, name))
    const sizeOf = ({ resources }: typeof left): string =>
      words.list(names.map((name) => amountText(words, name, scalarMilli(resources, name) / 1000)))
    if (names.length > 0) resized.push({ id, a: sizeOf(left), b: sizeOf(right) })
    const rest = (agent: typeof left) => ({
      ...agent,
      resources: names.length > 0 ? '' : formatResources(agent.resources),
    })
    others.push(...changedValues(rest(left), rest(right), [id], id))
  }
  const sentences = SIDES.flatMap((side) => {
    const own = [...agents[side].keys()].filter((id) => !agents.left.has(id) || !agents.right.has(id))
    return own.length > 0 ? words.t('edit.agents', { side: words.quoted[side], agents: shortList(words, own) }) : []
  })
  for (const alike of groupBy(resized, ({ a, b }) => `${a} ${b}`).values()) {
    const ids = alike.map(({ id }) => id)
    const [{ a, b }] = alike
    if (sentences.length >= MAX_LISTED) others.push(...ids.map((name) => ({ path: [name], name, left: a, right: b })))
    else sentences.push(words.t('edit.resource', { agents: shortList(words, ids), a, b, ...words.quoted }))
  }
  return { sentences, others }
}
