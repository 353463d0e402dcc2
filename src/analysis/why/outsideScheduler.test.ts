import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { answerAt } from './answer.fixture.ts'
import { FULL_BUDGET } from './budget.ts'

it('neither predicts nor tries to fix the wait of a disconnected outside scheduler', () => {
  const document = JSON.parse(readFileSync(new URL('__cases__/trials/outside-crash.json', import.meta.url), 'utf8'))
  const { waiting, recoversAtMs, changesTried, en } = answerAt(document, 20, { framework: 'mine' }, FULL_BUDGET)
  expect([waiting, recoversAtMs, changesTried]).toEqual([true, undefined, 0])
  expect(en).not.toMatch(/If you do nothing|For now/)
})
