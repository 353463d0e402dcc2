/** Context menu entries that change only the view: fold or hide a lane (a diagram column), trace a message's cause. */
import type { Words } from '#content/locales/words.ts'
import { instancesOfRecord } from '#derive/diagram/followFilter.ts'
import { runIndex } from '#derive/diagram/runIndex.ts'
import type { App } from '#store/app.ts'
import { rowsOfOpenChapter, makeHasRowPredicate } from '#store/session/shownDiagram.ts'
import { findShownCause, findShownEffect } from '#store/playback/causeAndEffect.ts'
import { currentBranch } from '#store/session/session.ts'
import type { MenuAction, MenuGroup } from '../widgets/Menu.tsx'

export function laneViewMenu(app: App, { t }: Words, id: string): readonly MenuGroup[] {
  const { view } = app.store.getState()
  const lanes = rowsOfOpenChapter(app.store.getState())?.lanes ?? []
  const lane = lanes.find((other) => other.id === id)
  if (!lane) return []
  // A program, such as the master, has a lane for each of its components; folding merges them into one column.
  // `folded` is undefined until the user has chosen: the width decides then, and both entries are offered.
  const { [lane.program]: folded, ...others } = view.folded
  const fold = (value: boolean): void => app.intents.setView({ folded: { ...others, [lane.program]: value } })
  const select = (): void => app.intents.select({ kind: 'component', id: lane.component ?? lane.id })
  const items: MenuAction[] = [{ label: t('laneMenu.select'), run: select }]
  const hasParts = lanes.some((other) => other !== lane && other.program === lane.program)
  if (hasParts && folded !== true) items.push({ label: t('laneMenu.fold'), run: () => fold(true) })
  if (hasParts && folded !== false) items.push({ label: t('laneMenu.unfold'), run: () => fold(false) })
  items.push({ label: t('laneMenu.hide'), run: () => app.intents.setView({ hidden: [...view.hidden, lane.id] }) })
  if (view.hidden.length > 0)
    items.push({ label: t('command.showLanes'), run: () => app.intents.setView({ hidden: [] }) })
  return [{ items }]
}

export function followMessageMenu(app: App, { t }: Words, ordinal: number): readonly MenuGroup[] {
  const { trace, scenario } = currentBranch(app.store.getState())
  const select = (i: number): void => app.intents.select({ kind: 'record', ordinal: i })
  const hasRow = makeHasRowPredicate(app.store.getState())
  const cause = findShownCause(trace, ordinal, hasRow)
  const effect = findShownEffect(trace, ordinal, hasRow)
  const [id] = instancesOfRecord(runIndex(trace, scenario), ordinal)
  const follow = {
    label: t('laneMenu.follow'),
    run: () => id && app.intents.setView({ follow: { kind: 'instance', id } }),
  }
  const items = [
    ...(id !== undefined && app.store.getState().view.figure === 'sequence' ? [follow] : []),
    { label: t('inspector.goTo'), run: () => app.playback.jumpToRecord(ordinal) },
    { label: t('command.cause'), disabledReason: cause < 0 ? t('refusal.noCause') : null, run: () => select(cause) },
    {
      label: t('command.effect'),
      disabledReason: effect < 0 ? t('refusal.noEffect') : null,
      run: () => select(effect),
    },
  ]
  return [{ items }]
}
