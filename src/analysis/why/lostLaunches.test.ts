// @module-tag long
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { describe, expect, it } from 'vitest'
import { launchIn } from '../loss/ask.fixture.ts'
import { LAUNCHES } from '../loss/launches.fixture.ts'
import { answerAt } from './answer.fixture.ts'

const SUBJECTS = { app: { app: '/web' }, pod: { app: '/pod' }, job: { framework: 'batch' }, process: { app: 'game' } }

describe('an ACCEPT that is dropped on arrival', () => {
  function withMasterCrash(kind: 'app' | 'job'): ScenarioDocument {
    const document = LAUNCHES[kind]
    const { atMs } = launchIn(document).ask('ACCEPT').loss
    const crash = [
      { atMs: atMs + 1, do: 'crashMaster' },
      { atMs: atMs + 1000, do: 'restartMaster' },
    ] as const
    return { ...document, actions: [...(document.actions ?? []), ...crash] }
  }

  it('keeps a job waiting, whatever its scheduler declines later', () => {
    expect(answerAt(withMasterCrash('job'), 25, SUBJECTS.job)).toMatchObject({
      facts: { how: 'acceptLost' },
      next: null,
    })
  })

  it('is not forecast as a start', () => {
    expect(answerAt(withMasterCrash('app'), 25, SUBJECTS.app).next?.facts).toMatchObject({ how: 'unheard' })
  })
})
