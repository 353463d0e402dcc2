import { describe, expect, it } from 'vitest'
import { ACTION_NAMES } from '#model/actions/actions.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { readScenario } from '#model/scenario/parse.ts'
import { actionKeys, newAction } from './actionEdits.ts'
import { withEntry, withNewRole, withRoleName, withValuePruningParent, withValue } from './formEdits.ts'

const DOCUMENT: ScenarioDocument = {
  version: 1,
  roles: { prod: { weight: 2 } },
  agents: [{ id: 'node', count: 2, resources: 'cpus:2;mem:2048' }],
  frameworks: [
    { id: 'marathon', kind: 'marathon' },
    { id: 'b', kind: 'batch' },
    { id: 'bcs', kind: 'bcs' },
    { id: 'mine', kind: 'external' },
  ],
  actions: [{ atMs: 5, do: 'submitApp', framework: 'marathon', app: { id: '/web', cmd: 'sleep 1' } }],
}

describe('the form’s actions', () => {
  it.each(ACTION_NAMES)('can create a valid %s, and show all its keys', (name) => {
    const made = withEntry(DOCUMENT, ['actions'], newAction(DOCUMENT, name, 1234))
    expect(readScenario(made)).toMatchObject({ ok: true })
    const action = made.actions?.[1]
    expect(action).toMatchObject({ do: name, atMs: 1234 })
    const keys = actionKeys(name)
    for (const { key, isRequired: needed } of keys) if (needed) expect(action).toHaveProperty(key)
    for (const key of Object.keys(action ?? {})) {
      if (key !== 'do' && key !== 'atMs') expect(keys.map((one) => one.key)).toContain(key)
    }
  })

  it('are not offered if no component can perform them', () => {
    const alone = { ...DOCUMENT, frameworks: [{ id: 'h', kind: 'hoarder' as const }], actions: [] }
    expect(newAction(alone, 'submitApp', 0)).toBeNull()
  })
})

describe('the form’s roles and links', () => {
  it('may be named like a member of Object.prototype', () => {
    expect(readScenario({ ...DOCUMENT, roles: { constructor: { weight: 2 } } })).toMatchObject({ ok: true })
    expect(Object.keys(withRoleName(DOCUMENT, 'prod', 'constructor').roles ?? {})).toEqual(['constructor'])
  })

  it('keep their position, weight and quota', () => {
    const quota = withValuePruningParent(DOCUMENT, ['roles', 'prod', 'quota', 'guarantees'], 'cpus:1')
    expect(quota.roles).toEqual({ prod: { weight: 2, quota: { guarantees: 'cpus:1' } } })
    expect(withValuePruningParent(quota, ['roles', 'prod', 'quota', 'guarantees'], undefined).roles).toEqual(
      DOCUMENT.roles,
    )
    expect(withValue(DOCUMENT, ['roles', 'prod', 'weight'], undefined).roles).toEqual({ prod: {} })
    const more = withNewRole(quota)
    expect(Object.keys(withRoleName(more, 'prod', 'web').roles ?? {})).toEqual(['web', 'role-1'])
    expect(withRoleName(more, 'prod', 'role-1')).toBeNull()
    expect(withValue(more, ['roles', 'prod'], undefined).roles).toEqual({ 'role-1': { weight: 1 } })
    for (const made of [quota, more]) expect(readScenario(made)).toMatchObject({ ok: true })
  })

  it('create valid links', () => {
    const made = withEntry(DOCUMENT, ['network', 'links'], { between: ['node-1', 'master'], latencyMs: [5, 9] })
    expect(readScenario(made)).toMatchObject({ ok: true })
  })
})
