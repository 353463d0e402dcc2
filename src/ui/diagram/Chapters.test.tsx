// @vitest-environment happy-dom
import { submitApp } from '#content/appActions.ts'
import { FIRST_APP } from '#content/scenarios/first-app.ts'
import { redactForSharing } from '#content/scenarios/redaction.ts'
import { diagramModelOf } from '#views/diagram/diagram.ts'
import { openScenarioInput } from '#store/links/opening.ts'
import { nearApp } from '#store/nearApp.fixture.ts'
import { currentBranch } from '#store/session/session.ts'
import { act, screen } from '@testing-library/react'
import { expect, it, onTestFinished } from 'vitest'
import { renderInApp } from '../render.fixture.tsx'
import { Exportable, redactedAppStore } from '../shell/Exportable.tsx'
import { useSession, useWords } from '../widgets/context.ts'
import { Chapters } from './Chapters.tsx'

const KEY = 'PIN_7431'

function appWith(document) {
  const { app, work } = nearApp()
  openScenarioInput(app.opener, document)
  app.opener.writer.lookAhead.request({ atMs: 240_000 })
  work()
  return app
}

function List() {
  const session = useSession((state) => state)
  const { trace, scenario } = currentBranch(session)
  const chapters = diagramModelOf(trace, scenario, session.view, useWords()).chaptersAt(trace.count - 1)
  const list = { open: null, openIds: [], stretches: [], linesInView: 2, columns: { width: 2000 }, colorOf: () => '' }
  return <Chapters chapters={chapters} {...list} />
}

it('renews the distant lines of a long list at once for a picture of the redacted run, and after it', async () => {
  const web = (n) => submitApp(5000 * (n + 1), { id: '/web', cmd: './serve', env: { [KEY]: `${n}` }, instances: n % 2 })
  const updates = Array.from({ length: 45 }, (_, n) => ({ ...web(n + 1), do: 'updateApp' }))
  const document = { ...FIRST_APP, untilMs: 240_000, actions: [web(0), ...updates] }
  const [original, redacted] = [appWith(document), appWith(redactForSharing(document).document)]
  onTestFinished(() => redactedAppStore.setState({ app: null }))
  redactedAppStore.setState({ app: original })
  await renderInApp(
    <Exportable>
      <List />
    </Exportable>,
  )
  const textIn = (app) => {
    act(() => redactedAppStore.setState({ app }))
    return screen.getByRole('list').textContent
  }
  const before = textIn(original)
  expect(before).toContain(KEY)
  expect(textIn(redacted)).not.toContain(KEY)
  expect(textIn(original)).toBe(before)
})
