/** Keeps a menu of many hosts or apps short: it lists the first ones, and the others in submenus such as “a-13 – a-24”. */
import { range } from 'd3'
import type { MenuAction, MenuGroup } from '../widgets/Menu.tsx'

const MAX_LISTED = 12
/** The palette builds all its entries when it opens, and there are about 15 for each host. */
const MAX_IN_PALETTE = 200

type GroupsOf = (names: readonly string[]) => readonly MenuGroup[]

function rangeEntries(names: readonly string[], groupsOf: GroupsOf): readonly MenuAction[] {
  let size = MAX_LISTED
  while (names.length > size * MAX_LISTED) size *= MAX_LISTED
  return range(0, names.length, size).map((start) => {
    const part = names.slice(start, start + size)
    return {
      label: [...new Set([part[0], part.at(-1)])].join(' – '),
      isHiddenInPalette: names.length > MAX_IN_PALETTE,
      submenu: () => (part.length > MAX_LISTED ? [{ items: rangeEntries(part, groupsOf) }] : groupsOf(part)),
    }
  })
}

export function groupsWithRanges(names: readonly string[], groupsOf: GroupsOf): readonly MenuGroup[] {
  if (names.length <= MAX_LISTED) return groupsOf(names)
  return [...groupsOf(names.slice(0, MAX_LISTED)), { items: rangeEntries(names.slice(MAX_LISTED), groupsOf) }]
}
