// @module-tag long
import type { Action, ScenarioDocument } from '#model/scenario/document.ts'
import { describe, expect, it } from 'vitest'
import { APP, LAUNCHES } from '../loss/launches.fixture.ts'
import { answerAt } from './answer.fixture.ts'
import { FULL_BUDGET } from './budget.ts'

function forgetting(document: ScenarioDocument, framework: string, ...before: Action[]): ScenarioDocument {
  const restart: Action[] = [
    { atMs: 41_000, do: 'crashScheduler', framework },
    { atMs: 43_000, do: 'restartScheduler', framework, forgets: true },
  ]
  return { ...document, actions: [...(document.actions ?? []), ...before, ...restart] }
}

describe('a scheduler that restarts without its stored data', () => {
  it.each([
    ['app', 'marathon', '/web', [{ does: 'submitAgain' }]],
    ['pod', 'marathon', '/pod', [{ does: 'submitAgain' }]],
    ['process', 'bcs', 'game', []],
  ] as const)('no longer has its %s', (kind, framework, app, fixes) => {
    expect(answerAt(forgetting(LAUNCHES[kind], framework), 70, { app }, FULL_BUDGET)).toMatchObject({
      why: 'NotDeployed',
      facts: { framework, how: 'forgotten' },
      fixes,
      en: expect.stringContaining('restarted without its stored data'),
      zh: expect.stringContaining('丢失了存储的数据'),
    })
  })

  it('does not wait for an app that it has forgotten', () => {
    const tooSmall = { ...APP, agents: [{ id: 'a', resources: 'cpus:0.5;mem:64' }] }
    expect(answerAt(forgetting(tooSmall, 'marathon'), 70, { framework: 'marathon' }).waiting).toBe(false)
  })

  it('is no longer deleting an app', () => {
    const document = forgetting(
      APP,
      'marathon',
      { atMs: 20_000, do: 'cutLink', between: ['master', 'agent-1'] },
      { atMs: 21_000, do: 'destroyApp', framework: 'marathon', app: '/web' },
    )
    expect(answerAt(document, 40, { app: '/web' }).facts.deleting).toBe(true)
    expect(answerAt(document, 70, { app: '/web' })).toMatchObject({ why: 'NotDeployed', facts: { how: 'deleted' } })
  })
})
