/** Menu entries that add an agent or a competing framework at the cursor, the simulated time that is shown. */
import type { Words } from '#content/locales/words.ts'
import { ADDED_KINDS, type AddedKind, withFramework } from '#facts/additions/additions.ts'
import { nextAgent } from '#narration/cluster/nextAgent.ts'
import { withTeams } from '#narration/contest/teams.ts'
import type { App } from '#store/app.ts'
import { afterSettling } from '#store/playback/settling.ts'
import { currentBranch, playbackMoment } from '#store/session/session.ts'
import { showColumnTab } from '#store/session/sidePanels.ts'
import { actionMoment } from '#store/playback/selectedRow.ts'
import { type RackOrZone, racksOf } from '#narration/cluster/places.ts'
import type { MenuAction, MenuGroup } from '../widgets/Menu.tsx'
import { editScenario } from './editScenario.ts'
import { performUserAction, showOutcome } from './perform.ts'
import { placeName } from '../wording/placeName.ts'

/** In a challenge with racks it has a submenu, because choosing the rack may be the solution. */
export function addAgentEntry(app: App, words: Words): MenuAction {
  const { t } = words.with('cluster')
  const add = (rack?: RackOrZone): void =>
    void performUserAction(app, words, { do: 'addAgent', agent: nextAgent(actionMoment(app), rack) })
  const { lesson, part } = app.panels.getState()
  const racks = lesson?.parts[part]?.goal ? racksOf(currentBranch(app.store.getState()).scenario.agents) : []
  if (racks.length === 0) return { label: t('do.addAgent'), run: () => add() }
  const items = racks.map((rack) => ({ label: placeName(words, rack), isAction: true, run: () => add(rack) }))
  return { label: t('do.addAgent'), submenu: () => [{ label: t('whichRack'), items }] }
}

export function addTeams(app: App, words: Words): void {
  afterSettling(app, words, (atMs) => {
    const session = app.store.getState()
    const document = withTeams(currentBranch(session).document, playbackMoment(session))
    if (!document || !editScenario(app, words, document, { isAction: true })) return false
    showColumnTab(app, 'shares')
    showOutcome(app, atMs)
    return true
  })
}

function addFramework(app: App, words: Words, kind: AddedKind): void {
  afterSettling(app, words, (atMs) => {
    const { document, scenario } = currentBranch(app.store.getState())
    const isAdded = editScenario(app, words, withFramework(document, scenario, kind, atMs), { isAction: true })
    if (isAdded) showOutcome(app, atMs)
    return isAdded
  })
}

export function addFrameworkMenu(app: App, words: Words): readonly MenuGroup[] {
  const { t } = words.with('drf')
  const items = ADDED_KINDS.map((kind) => ({
    label: t(`add.${kind}`),
    note: t(`add.${kind}.note`),
    isAction: true,
    run: () => addFramework(app, words, kind),
  }))
  return [{ label: t('add.hint'), items }]
}
