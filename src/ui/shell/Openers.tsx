/** Opens each panel when it first has content at the cursor; resets with another scenario. */
import { appWithoutRoom } from '#derive/panels/room.ts'
import { actedMoment, aftermathAt } from '#derive/narration/aftermath.ts'
import { beatsIn } from '#store/playback/beats.ts'
import { currentBranch } from '#store/session/session.ts'
import { openItself, type SidePanel } from '#store/session/sidePanels.ts'
import { type ReactNode, useEffect, useRef } from 'react'
import type { App } from '#store/app.ts'
import { useApp, useBranch, useSession } from '../widgets/context.ts'
import { useMoment } from '../widgets/moment.ts'

/** Whether a panel has content at the cursor. The inspector is not included: it follows the selection. */
const SPEAKS: Readonly<Record<Exclude<SidePanel, 'inspector'>, (app: App, ordinal: number) => boolean>> = {
  narration: ({ store }, ordinal) => {
    const session = store.getState()
    const { trace, scenario } = currentBranch(session)
    if (scenario.actions.every(({ do: name }) => name === 'submitApp')) return false
    const step = beatsIn(trace).at(ordinal)
    return aftermathAt({ trace, scenario, ...actedMoment(trace, ordinal, session.cursor.at) }, step) !== null
  },
  capacity: ({ store }, ordinal) => appWithoutRoom(currentBranch(store.getState()).trace, ordinal) !== null,
  shares: ({ store }) => currentBranch(store.getState()).scenario.frameworks.length > 1,
}

export function Openers(): ReactNode {
  const app = useApp()
  const moment = useMoment()
  const workspace = useSession((session) => session.workspace)
  const revision = useBranch((branch) => branch.revision)
  const before = useRef(workspace)
  useEffect(() => {
    if (before.current !== workspace) app.panels.setState({ opened: [] })
    before.current = workspace
  }, [app, workspace])
  useEffect(() => {
    const { opened } = app.panels.getState()
    const ordinal = Math.min(moment.ordinal, currentBranch(app.store.getState()).trace.count - 1)
    for (const [name, speaks] of Object.entries(SPEAKS)) {
      const panel = name as keyof typeof SPEAKS
      if (!opened.includes(panel) && speaks(app, ordinal)) openItself(app, panel)
    }
  }, [app, moment, revision, workspace])
  return null
}
