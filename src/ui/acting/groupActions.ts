/** Performs one action on several hosts or tasks. They get it in the same millisecond and in one edit, which one Undo reverts. */
import type { Words } from '#content/locales/words.ts'
import type { ActionGroup } from '#narration/repairs/repairGroups.ts'
import type { ActionName } from '#model/actions/actions.ts'
import { TRAITS } from '#model/actions/traits.ts'
import { goalItems } from '#model/lesson/goal.ts'
import { MAX_ACTIONS } from '#model/scenario/table.ts'
import type { Action } from '#model/scenario/types.ts'
import type { App } from '#store/app.ts'
import { isAtPresent, isLive, liveStore } from '#store/live/live.ts'
import { actionMoment } from '#store/playback/selectedRow.ts'
import { afterSettling } from '#store/playback/settling.ts'
import type { BranchName } from '#store/session/branchName.ts'
import { currentBranch } from '#store/session/session.ts'
import { withActionAfter } from '#store/session/userEdits.ts'
import type { MenuAction } from '../widgets/Menu.tsx'
import { branchNameFromGroup } from './branchName.ts'
import { followAction, performUserAction, reportRefusal, unnoticedMs } from './perform.ts'

/** A live cluster takes one action at a time, and a lesson's task asks for a single one. A goal may forbid the action. */
export function allowsGroupAction({ store, panels }: App, name: ActionName): boolean {
  const { lesson, part, isTaskOpen } = panels.getState()
  if (isLive(store.getState()) || isTaskOpen) return false
  const goal = lesson?.parts[part]?.goal
  const isFault = TRAITS[name].fault !== undefined
  return (
    !goal ||
    !goalItems(goal).some((rule) =>
      rule.kind === 'noAction' ? rule.action === name : rule.kind === 'editEvents' && isFault,
    )
  )
}

export function performGroupAction(
  app: App,
  words: Words,
  drafts: ActionGroup,
  label: string,
  name: BranchName = branchNameFromGroup(words, actionMoment(app), drafts),
): void {
  const [first] = drafts
  if (drafts.length === 1) return void performUserAction(app, words, first)
  const { send } = liveStore.getState()
  const report = (atMs: number): void => void reportRefusal(app, words, drafts, atMs, label)
  if (send && isAtPresent(app.store.getState())) return void send(drafts as readonly Omit<Action, 'atMs'>[], report)
  const { document } = currentBranch(app.store.getState())
  const { actions: earlier = [] } = document
  if (earlier.length + drafts.length > MAX_ACTIONS) {
    const why = words.t('act.tooManyActions', { needed: drafts.length, used: earlier.length, max: MAX_ACTIONS })
    return app.intents.notify({ key: 'notice.actionImpossible', params: { action: label, why }, tone: 'error' })
  }
  const act = (atMs: number): boolean => {
    // The run is extended as it would be for one of the actions.
    const extended = withActionAfter(document, first as Omit<Action, 'atMs'>, atMs - 1, unnoticedMs(app, first))
    const actions = [...earlier, ...drafts.map((draft) => ({ ...draft, atMs }) as Action)]
    if (!app.intents.applyAction({ ...extended, actions }, name)) return false
    followAction(app, first, atMs)
    report(atMs)
    return true
  }
  afterSettling(app, words, act, first)
}

export function groupActionEntry(
  app: App,
  words: Words,
  drafts: ActionGroup,
  label = branchNameFromGroup(words, actionMoment(app), drafts).text,
): MenuAction {
  return { label, isAction: true, run: () => performGroupAction(app, words, drafts, label) }
}
