/** Opens the card of an action: from its mark, or from a menu, which also serves the keyboard and has later actions. */
import type { SeenRun } from '#derive/timeline/types.ts'
import { documentIndexes, type TimedEntry, timedEntries, timeOfEntry } from '#model/scenario/timedEntries.ts'
import { isLive } from '#store/live/live.ts'
import { currentBranch } from '#store/session/session.ts'
import { type RefObject, useMemo, useState } from 'react'
import type { PointedEntries } from '../editing/ActionCard.tsx'
import { entryLabel } from '../editing/entries.ts'
import { Button } from '../widgets/Button.tsx'
import { useApp, useBranch, useOpenPanels, useSession } from '../widgets/context.ts'
import { lazily } from '../widgets/lazily.tsx'
import { MenuButton, type MenuGroup } from '../widgets/Menu.tsx'
import type { PointedItem } from './ItemCard.tsx'
import { momentText } from '#derive/timeline/times.ts'

const ActionCard = lazily(async () => (await import('../editing/ActionCard.tsx')).ActionCard)

/** Of more actions, the menu lists those around the cursor. */
const MAX_LISTED = 100

/** `xOf`: where a time is in the timeline's element, px. */
export function useActionEditing(
  { words, names, at: seenMs }: SeenRun,
  timeline: RefObject<HTMLElement | null>,
  xOf: (ms: number) => number,
) {
  const { store } = useApp()
  const document = useBranch((branch) => branch.document)
  const embed = useSession((session) => session.embed)
  // A lesson does not give away what comes next.
  const listsUntilMs = useOpenPanels(({ lesson }) => lesson !== null) ? seenMs : Infinity
  // Entries are indexes, which mean something else once one is added or removed. A live cluster only appends.
  const listsKey = useSession((session) => {
    const { actions, frameworks } = currentBranch(session).document
    return [session.workspace, session.current, isLive(session) || actions?.length, frameworks.length].join()
  })
  const [open, setOpen] = useState<(PointedEntries & { readonly listsKey: string }) | null>(null)
  if (open && open.listsKey !== listsKey) setOpen(null)
  const onEdit = ({ item, row, x, y }: PointedItem): boolean => {
    const isOfOtherRun = row.branchId !== undefined && row.branchId !== store.getState().current
    if (embed || isOfOtherRun || !('marks' in item)) return false
    const indexes = documentIndexes(document)
    const pointed = new Set(
      item.marks.map(
        ({ source }) => source && `${source.list} ${source.list === 'actions' ? indexes[source.index] : source.index}`,
      ),
    )
    const [first, ...others] = timedEntries(document).filter(({ list, index }) => pointed.has(`${list} ${index}`))
    if (first) setOpen({ entries: [first, ...others], x, y, listsKey })
    return first !== undefined
  }
  const openFromMenu = (entry: TimedEntry): void => {
    const { left = 0, top = 0 } = timeline.current?.getBoundingClientRect() ?? {}
    setOpen({ entries: [entry], x: left + xOf(timeOfEntry(document, entry)), y: top, listsKey })
  }
  const entries = useMemo(
    () => timedEntries(document).filter((entry) => timeOfEntry(document, entry) <= listsUntilMs),
    [document, listsUntilMs],
  )
  const groups = (): readonly MenuGroup[] => {
    const past = entries.filter((entry) => timeOfEntry(document, entry) <= store.getState().cursor.at)
    const from = Math.max(0, Math.min(past.length - MAX_LISTED / 2, entries.length - MAX_LISTED))
    const items = entries.slice(from, from + MAX_LISTED).map((entry) => ({
      label: entryLabel(words, document, entry, names.action),
      note: momentText(words, timeOfEntry(document, entry)),
      run: () => openFromMenu(entry),
    }))
    return [{ items }]
  }
  return {
    onEdit,
    menu:
      embed || entries.length === 0 ? null : (
        <MenuButton trigger={<Button variant="bare">{words.t('actionMenu')}</Button>} groups={groups} />
      ),
    card: open && <ActionCard {...open} names={names} onClose={() => setOpen(null)} />,
  }
}
