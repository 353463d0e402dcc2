/** Scrolls Flow sideways to the host of an open popover, of the selected row, or of a shared moment's last action. */
import { flowSheetOf } from '#views/flow/sheet.ts'
import { historyOf } from '#facts/history/history.ts'
import { isAtSharedMoment } from '#store/links/arrival.ts'
import { selectedRowIndex } from '#store/playback/flowMoves.ts'
import { playbackMoment, type Session } from '#store/session/session.ts'
import { type RefObject, useEffect } from 'react'
import { useSessionShallow } from '../widgets/context.ts'
import type { Lanes } from './lanes.ts'

function lanesInFocus(session: Session): readonly string[] {
  const { openBox: box } = session
  const now = playbackMoment(session)
  if (box) return [(box.framework && historyOf(now).task(box.id, box.framework)?.agent) || box.id]
  const index = selectedRowIndex(session)
  if (index < 0 && !isAtSharedMoment(session)) return []
  const { rows } = flowSheetOf(now)
  const row = rows[index] ?? rows.findLast(({ kind, stop }) => kind === 'action' && stop <= now.ordinal)
  return [...(row?.lanes ?? [])]
}

export function useHostInView(heads: RefObject<HTMLElement | null>, lanes: Lanes, width: number): void {
  const ids = useSessionShallow(lanesInFocus)
  useEffect(() => {
    const hosts = lanes.hosts.filter(({ id }) => ids.includes(id))
    if (!heads.current || !hosts[0]) return
    const { scrollLeft } = heads.current
    const edge = lanes.isSticky ? lanes.hostsLeft : 0
    const isInView = hosts.some(
      (host) => host.left - scrollLeft >= edge && host.left + host.width - scrollLeft <= width,
    )
    if (!isInView) heads.current.scrollTo({ left: hosts[0].left + hosts[0].width / 2 - (edge + width) / 2 })
  }, [heads, lanes, width, ids])
}
