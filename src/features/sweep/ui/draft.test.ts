import { describe, expect, it } from 'vitest'
import { BUILT_IN } from '#content/scenarios/index.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import {
  sweepFormChoices,
  sweepCommandLine,
  type SweepDraft,
  parseStoredDraft,
  serializeDraft,
  conditionExpression,
  defaultSweepDraft,
  KINDS,
  parameterNamed,
  nextParameter,
  parametersExpression,
} from './draft.ts'
import { hasNoErrors, fieldErrorsOf } from './sweepSearch.ts'

const SMALL = BUILT_IN.filter(({ id }) => id !== 'large')

describe('the form of a search', () => {
  it.each(SMALL)('offers for $id only conditions that can be searched', ({ document }) => {
    const choices = sweepFormChoices(document)
    const first = defaultSweepDraft(choices)
    const kinds = KINDS.filter((kind) => kind !== 'waits' || choices.apps.length > 0)
    for (const kind of kinds) {
      const draft: SweepDraft = { ...first, kind }
      expect(hasNoErrors(fieldErrorsOf(draft, document)), `${kind}: ${conditionExpression(draft)}`).toBe(true)
    }
    for (const name of choices.parameters) {
      const draft: SweepDraft = { ...first, parameters: [parameterNamed(name)] }
      expect(fieldErrorsOf(draft, document).vary, parametersExpression(draft)).toBeNull()
    }
  })

  it('offers the wait of an app that is in a group, or that Marathon starts with', () => {
    const group = { id: '/shop', apps: [{ id: 'db' }], groups: [{ id: 'front', apps: [{ id: 'web' }] }] }
    const document = {
      frameworks: [{ id: 'marathon', kind: 'marathon', apps: [{ id: 'old' }] }],
      actions: [{ atMs: 1, do: 'submitGroup', framework: 'marathon', group }],
    }
    expect(sweepFormChoices(document).apps).toEqual(['/old', '/shop/db', '/shop/front/web'])
  })

  it('offers each varied value once, then a path', () => {
    const names = ['latencyMs', 'losses']
    const one = nextParameter(names, [])
    const two = nextParameter(names, [one])
    expect([one.name, two.name, nextParameter(names, [one, two]).path]).toEqual(['latencyMs', 'losses', true])
  })

  it.each(['task(TASK_RUNING)', 'task(running)', 'lost(TASK_RUNING) > 0'])('rejects the task state in %s', (own) => {
    const document = BUILT_IN[0]?.document as ScenarioDocument
    const draft: SweepDraft = { ...defaultSweepDraft(sweepFormChoices(document)), kind: 'own', own }
    expect(fieldErrorsOf(draft, document).find).toMatchObject({ code: 'state' })
  })

  it('rejects seeds that are invalid, reversed or too many', () => {
    const document = BUILT_IN[0]?.document as ScenarioDocument
    const draft = defaultSweepDraft(sweepFormChoices(document))
    const bad = [
      ['x', '3'],
      ['9', '3'],
      ['0', '10000'],
      ['-1', '3'],
      ['0', '5000000000'],
    ] as const
    for (const [from, to] of bad) expect(fieldErrorsOf({ ...draft, from, to }, document).seeds).toBe(true)
    expect(fieldErrorsOf({ ...draft, from: '0', to: '9999' }, document).seeds).toBe(false)
  })

  it('is converted to an equivalent command, with any characters quoted', () => {
    const draft = defaultSweepDraft(sweepFormChoices(BUILT_IN[0]?.document as ScenarioDocument))
    expect(sweepCommandLine(draft, 'first-app')).toBe(
      "npm run -s mesoscope -- sweep first-app --seeds 1..200 --find 'waits(/my-app) > 10s' --distinct",
    )
    const odd: SweepDraft = { ...draft, kind: 'own', own: "lost ' ; rm", parameters: [parameterNamed('losses')] }
    expect(sweepCommandLine(odd, null)).toContain(
      `scenario.json --seeds 1..200 --find 'lost '\\'' ; rm' --vary 'losses=0..5'`,
    )
  })

  it('is restored from its stored text; invalid fields get their defaults', () => {
    const first = defaultSweepDraft(sweepFormChoices(BUILT_IN[0]?.document as ScenarioDocument))
    const draft: SweepDraft = { ...first, kind: 'own', own: 'lost', to: '77', parameters: [parameterNamed('losses')] }
    expect(parseStoredDraft(serializeDraft(draft), first)).toEqual(draft)
    expect(parseStoredDraft('{"kind":"x","to":7,"knobs":[3,{"name":"a"}]}', first)).toEqual(first)
    for (const text of [undefined, '{', '[]']) expect(parseStoredDraft(text, first)).toBe(first)
  })
})
