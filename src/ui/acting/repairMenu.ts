/** Menu entries that repair what is broken at the cursor, such as a crash, a cut link or a bad deployment. */
import type { Words } from '#content/locales/words.ts'
import { type UntimedAction, repairsAt } from '#derive/repairs.ts'
import { podOfAction } from '#model/marathon/podDocument.ts'
import type { App } from '#store/app.ts'
import { actionMoment } from '#store/playback/selectedRow.ts'
import type { MenuAction, MenuGroup } from '../widgets/Menu.tsx'
import { actionMenuEntry } from './perform.ts'

export function repairEntry(app: App, words: Words, repair: UntimedAction): MenuAction {
  const definition = repair.do === 'updateApp' ? repair.app : podOfAction(repair)
  const name = definition && String(definition['id'])
  return actionMenuEntry(app, words, repair, name ? words.t('act.rollBack', { name }) : undefined)
}

/** No group if nothing is broken. */
export function repairsMenu(app: App, words: Words): readonly MenuGroup[] {
  const items = repairsAt(actionMoment(app)).map((repair) => repairEntry(app, words, repair))
  return items.length === 0 ? [] : [{ label: words.t('act.repair'), items }]
}
