/** A user who edits apps through their menus and dialogs, in a cluster with two Marathons. */
import { existingApps } from '#narration/cluster/apps.ts'
import { editableDefinition } from '#narration/repairs/repairs.ts'
import { isPodDocument, podRequest } from '#model/marathon/podDocument.ts'
import { WORDS } from '#store/playback/watching.fixture.ts'
import { act } from '@testing-library/react'
import { appMenuEntries } from '../../../acting/workMenus.ts'
import { renderInApp } from '../../../render.fixture.tsx'
import { useOpenPanels } from '../../../widgets/context.ts'

const FRAMEWORKS = ['marathon', 'second']
const SETTLE_MS = 15_000

function OpenDialog({ dialogs }) {
  const dialog = useOpenPanels((panels) => panels.dialog)
  const Dialog = dialogs[dialog?.name]
  return Dialog ? <Dialog about={dialog.about} framework={dialog.framework} /> : null
}

export async function appEditor(dialogs) {
  const page = await renderInApp(<OpenDialog dialogs={dialogs} />, { link: '#/s/playground?v=1' })
  const { app, work, branch } = page
  const settle = () =>
    act(() => {
      const atMs = app.store.getState().cursor.at + SETTLE_MS
      for (let round = 0; round < 2; round += 1) {
        app.playback.seekTime(atMs)
        work()
      }
    })
  const snapshots = () => existingApps(branch().trace, app.store.getState().cursor.ordinal)
  const snapshot = (framework = 'marathon') => snapshots().find((one) => one.framework === framework)
  const menu = (framework) => appMenuEntries(app, WORDS, snapshot(framework))
  return {
    ...page,
    settle,
    snapshots,
    /** Submits the first definition to the first Marathon, and the second to the second. */
    start(...definitions) {
      const actions = definitions.map((definition, i) => ({
        atMs: 2000,
        framework: FRAMEWORKS[i],
        ...(isPodDocument(definition) ? podRequest(definition) : { do: 'submitApp', app: definition }),
      }))
      const agents = [{ id: 'agent', count: 2, resources: 'cpus:8;mem:8192;disk:9000;ports:[31000-31099]' }]
      const flags = { enableFeatures: ['secrets'] }
      const frameworks = FRAMEWORKS.slice(0, definitions.length).map((id) => ({ id, kind: 'marathon', flags }))
      const document = { version: 1, untilMs: null, agents, frameworks, actions }
      act(() => void app.intents.openDocument(document, { name: '', base: null }))
      settle()
    },
    stored: (framework) => editableDefinition(snapshot(framework).point.app),
    choose: (label, framework) =>
      act(() =>
        menu(framework)
          .find((entry) => entry.label.startsWith(label))
          .run(),
      ),
  }
}
