/** Opens the card of an action: from its mark, or from a menu, which also serves the keyboard and has later actions. */
import { momentText } from '#views/timeline/times.ts'
import { documentIndexes, type TimedEntry, timedEntries, timeOfEntry } from '#model/scenario/timedEntries.ts'
import { isLive } from '#store/live/live.ts'
import { advanceFurthestPosition } from '#store/session/seen.ts'
import { currentBranch, type Session } from '#store/session/session.ts'
import { shownCursor } from '#store/playback/selectedRow.ts'
import { type RefObject, useState } from 'react'
import type { PointedEntries } from '../editing/ActionCard.tsx'
import { entryLabel } from '../editing/entries.ts'
import { useApp, useSession, useWords } from '../widgets/context.ts'
import { lazily } from '../widgets/lazily.tsx'
import type { MenuAction, MenuGroup } from '../widgets/Menu.tsx'
import type { PointedItem } from './ItemCard.tsx'
import { useNames } from './useSeenRun.ts'

const ActionCard = lazily(async () => (await import('../editing/ActionCard.tsx')).ActionCard)

/** Of more actions, the menu lists those around the cursor. */
const MAX_LISTED = 100

/** Entries are indexes, which mean something else once one is added or removed. A live cluster only appends. */
function listsKeyOf(session: Session): string {
  const { actions, frameworks } = currentBranch(session).document
  return [session.workspace, session.current, isLive(session) || actions?.length, frameworks.length].join()
}

/** A card that is opened from the menu stands above the middle of `anchor`. */
export function useActionEditing(anchor: RefObject<HTMLElement | null>) {
  const { store, panels } = useApp()
  const words = useWords('timeline')
  const names = useNames(words)
  const [open, setOpen] = useState<(PointedEntries & { readonly listsKey: string }) | null>(null)
  const isOutdated = useSession((session) => open !== null && open.listsKey !== listsKeyOf(session))
  if (open && isOutdated) setOpen(null)
  const onEdit = ({ item, row, x, y }: PointedItem): boolean => {
    const session = store.getState()
    const isOfOtherRun = row.branchId !== undefined && row.branchId !== session.current
    if (session.embed || isOfOtherRun || !('marks' in item)) return false
    const { document } = currentBranch(session)
    const indexes = documentIndexes(document)
    const pointed = new Set(
      item.marks.flatMap(
        ({ source }) =>
          source?.indexes.map((k) => `${source.list} ${source.list === 'actions' ? indexes[k] : k}`) ?? [],
      ),
    )
    const [first, ...others] = timedEntries(document).filter(({ list, index }) => pointed.has(`${list} ${index}`))
    if (first) setOpen({ entries: [first, ...others], x, y, listsKey: listsKeyOf(session) })
    return first !== undefined
  }
  const openFromMenu = (entry: TimedEntry): void => {
    const { left = 0, top = 0, width = 0 } = anchor.current?.getBoundingClientRect() ?? {}
    setOpen({ entries: [entry], x: left + width / 2, y: top, listsKey: listsKeyOf(store.getState()) })
  }
  /** The submenu “Actions”; none if there is no action to edit. */
  const menuEntries = (): readonly MenuAction[] => {
    const session = store.getState()
    const { document } = currentBranch(session)
    // A lesson does not give away what comes next.
    const listsUntilMs = panels.getState().lesson ? advanceFurthestPosition(session).at : Infinity
    const entries = timedEntries(document).filter((entry) => timeOfEntry(document, entry) <= listsUntilMs)
    const submenu = (): readonly MenuGroup[] => {
      const past = entries.filter((entry) => timeOfEntry(document, entry) <= shownCursor(session).at)
      const from = Math.max(0, Math.min(past.length - MAX_LISTED / 2, entries.length - MAX_LISTED))
      const items = entries.slice(from, from + MAX_LISTED).map((entry) => ({
        label: entryLabel(words, document, entry, names.action),
        note: momentText(words, timeOfEntry(document, entry)),
        run: () => openFromMenu(entry),
      }))
      return [{ items }]
    }
    return session.embed || entries.length === 0 ? [] : [{ label: words.t('actionMenu'), submenu }]
  }
  return { onEdit, menuEntries, card: open && <ActionCard {...open} names={names} onClose={() => setOpen(null)} /> }
}
