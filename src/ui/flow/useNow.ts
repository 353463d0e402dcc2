import { flowSheetOf } from '#views/flow/sheet.ts'
import { playbackMoment } from '#store/session/session.ts'
import { useApp } from '../widgets/context.ts'
import { usePlaybackCursor, useRerenderOnRecordsUpTo } from '../widgets/moment.ts'
import { useFlight } from '../widgets/useMoment.ts'

/** Follows each row from the moment that it sets off, but the time between rows only a few times a second. */
export function useNow() {
  const { store } = useApp()
  useRerenderOnRecordsUpTo(usePlaybackCursor().ordinal)
  const now = playbackMoment(store.getState())
  const sheet = flowSheetOf(now)
  const ordinal = Math.max(now.ordinal, useFlight()?.stop.ordinal ?? -1)
  return { now, sheet, ordinal, last: sheet.indexAt(ordinal) }
}
