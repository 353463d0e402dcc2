/** Lists how two scenarios differ apart from their actions: in their agents, frameworks, roles and settings. */
import { groupBy } from '#base/collections.ts'
import { asObjects, fieldOf, memberAt } from '#base/json.ts'
import { formatResources, scalarMilli } from '#model/resources.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { readScenario } from '#model/scenario/parse.ts'
import type { Scenario } from '#model/scenario/types.ts'
import { hasDcosTimeouts, withDcosTimeouts } from '#model/settings/dcosTimeouts.ts'
import { SCALARS } from '#model/shortages.ts'
import { amountText } from '#narration/text/amounts.ts'
import { type ChangedValue, changedValues, editsBetween } from '#views/compare/edits.ts'
import { difference } from 'd3'
import { type ChangeWords, settingText, shortList } from './changedFields.ts'

type Agent = Scenario['agents'][number]

/** "Added: agent-4". */
function presenceTexts(words: ChangeWords, before: readonly string[], after: readonly string[]): readonly string[] {
  const { t } = words.with('changes')
  const added = [...difference(after, before)]
  const removed = [...difference(before, after)]
  return [
    ...(added.length > 0 ? [t('added', { what: words.series(shortList(words, added)) })] : []),
    ...(removed.length > 0 ? [t('removed', { what: words.series(shortList(words, removed)) })] : []),
  ]
}

/** "4 CPUs → 8 CPUs", and whatever else differs. */
function agentChangeTexts(words: ChangeWords, before: Agent, after: Agent): readonly string[] {
  const resized = SCALARS.filter((name) => scalarMilli(before.resources, name) !== scalarMilli(after.resources, name))
  const sizeOf = ({ resources }: Agent): string =>
    words.list(resized.map((name) => amountText(words, name, scalarMilli(resources, name) / 1000)))
  const rest = (agent: Agent) => ({ ...agent, resources: resized.length > 0 ? '' : formatResources(agent.resources) })
  const others = changedValues(rest(before), rest(after)).map((change) => settingText(words, change))
  return resized.length > 0 ? [`${sizeOf(before)} → ${sizeOf(after)}`, ...others] : others
}

/** It reads the parsed agents, because an edit may split a group. Agents with the same change share a line. */
function agentTexts(words: ChangeWords, before: Scenario, after: Scenario): readonly string[] {
  const earlier = new Map(before.agents.map((agent) => [agent.id, agent]))
  const changes = after.agents.map((agent) => ({
    id: agent.id,
    text: words.series(agentChangeTexts(words, earlier.get(agent.id) ?? agent, agent)),
  }))
  const changed = changes.filter(({ text }) => text !== '')
  const lines = [...groupBy(changed, ({ text }) => text)].map(([text, alike]) => {
    const ids = alike.map(({ id }) => id)
    return words.series(shortList(words, ids)) + words.colon + text
  })
  const ids = changes.map(({ id }) => id)
  return [...presenceTexts(words, [...earlier.keys()], ids), ...lines]
}

function parsed(document: ScenarioDocument): Scenario | null {
  const read = readScenario(document)
  return read.ok ? read.value.scenario : null
}

function keyTexts(words: ChangeWords, before: ScenarioDocument, after: ScenarioDocument): readonly string[] {
  const { keys } = editsBetween(before, after)
  const from = keys.length > 0 && parsed(before)
  const to = from && parsed(after)
  if (!from || !to) return []
  // A setting that a document leaves out has its default.
  const withDefaults = (change: ChangedValue): ChangedValue => ({
    ...change,
    left: change.left ?? memberAt(from, change.path),
    right: change.right ?? memberAt(to, change.path),
  })
  const valueTexts = (changes: readonly ChangedValue[]): readonly string[] =>
    changes.map((change) => settingText(words, withDefaults(change)))
  const frameworkTexts = (): readonly string[] => {
    const idsOf = ({ frameworks }: ScenarioDocument) => frameworks.map(({ id }) => id)
    const changes = asObjects(after.frameworks).flatMap((framework, index) => {
      const earlier = before.frameworks.find(({ id }) => id === framework['id']) ?? framework
      return changedValues(earlier, framework, ['frameworks', index], `frameworks.${String(framework['id'])}`)
    })
    return [...presenceTexts(words, idsOf(before), idsOf(after)), ...valueTexts(changes)]
  }
  return keys.flatMap((key) => {
    if (key === 'agents') return agentTexts(words, from, to)
    if (key === 'frameworks') return frameworkTexts()
    return valueTexts(changedValues(fieldOf(before, key), fieldOf(after, key), [key], key))
  })
}

/** The DC/OS timeouts count as one change, unless a single setting is all that differs, as after What if. */
export function setupChangeTexts(words: ChangeWords, before: ScenarioDocument, after: ScenarioDocument) {
  const isSwitched = hasDcosTimeouts(before) !== hasDcosTimeouts(after)
  if (!isSwitched || changedValues(before.master, after.master).length === 1) return keyTexts(words, before, after)
  const { t } = words.with('changes')
  const pingsOf = (document: ScenarioDocument) => ({
    maxAgentPingTimeouts: parsed(document)?.master.maxAgentPingTimeouts,
  })
  return [
    t(hasDcosTimeouts(after) ? 'added' : 'removed', { what: t('dcos') }),
    ...changedValues(pingsOf(before), pingsOf(after)).map((change) => settingText(words, change)),
    ...keyTexts(words, withDcosTimeouts(before), withDcosTimeouts(after)),
  ]
}
