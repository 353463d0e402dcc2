// @vitest-environment happy-dom
import { FIRST_APP } from '#content/scenarios/first-app.ts'
import { momentAt } from '#views/moment/moment.ts'
import { WORDS } from '#views/diagram/diagram.fixture.ts'
import { scenarioOf } from '#narration/chapters/overview.fixture.ts'
import { simulate } from '#sim/simulate.ts'
import { DEFAULT_VIEW } from '#facts/settings/view.ts'
import { diagramSubjectsStore, NO_SUBJECTS } from '#store/session/lessonStores.ts'
import { act } from '@testing-library/react'
import { expect, it, onTestFinished } from 'vitest'
import { renderInApp } from '../../../render.fixture.tsx'
import { useChain } from './useChain.ts'

it(
  'stays with the launch while a lesson points at its rows, although an instance waits',
  { tags: 'long' },
  async () => {
    const app = {
      id: '/web',
      cpus: 1,
      mem: 128,
      instances: 3,
      container: { type: 'DOCKER', docker: { image: 'nginx' } },
    }
    const actions = [{ atMs: 8400, do: 'submitApp', framework: 'marathon', app }]
    const scenario = scenarioOf({ ...FIRST_APP, actions, untilMs: 20_000 })
    const { trace } = simulate(scenario)
    const now = { trace, scenario, ordinal: trace.ordinalAt(17_000), at: 17_000 }
    const moment = momentAt(now, { ...DEFAULT_VIEW, figure: 'overview', followsLaunch: true }, WORDS)
    const Agent = () => useChain(moment).task?.agent ?? 'waiting'
    await renderInApp(<Agent />)
    expect(document.body.textContent).toBe('waiting')
    onTestFinished(() => diagramSubjectsStore.setState(NO_SUBJECTS))
    await act(async () => diagramSubjectsStore.setState({ records: [now.ordinal] }))
    expect(document.body.textContent).toBe('agent-1')
  },
)
