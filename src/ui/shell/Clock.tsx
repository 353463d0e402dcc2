import { shownCursor } from '#store/playback/selectedRow.ts'
import { shownTimeMs } from '#store/session/simulated.ts'
import type { ReactNode } from 'react'
import { useBranch, useSession, useWords } from '../widgets/context.ts'
import { useRunningMs } from '../widgets/useRunningMs.ts'
import styles from './transport.module.css'

/** Each new text costs a layout of the page, and faster digits could not be read. */
const CLOCK_INTERVAL_MS = 80

export function Clock(): ReactNode {
  const { t, seconds } = useWords()
  const { ordinal, at } = useSession(shownCursor)
  const runningMs = useRunningMs(CLOCK_INTERVAL_MS)
  // The trace grows in place; a new `revision` in the store makes this selector run again.
  const isSimulated = useBranch((branch) => ordinal < branch.trace.count)
  const shownMs = useBranch((branch) => shownTimeMs(branch, { ordinal, at }))
  return (
    <div className={styles.clock} role="timer" aria-live="off" aria-label={t('transport.clock')}>
      {isSimulated ? t('time.s', { s: seconds(runningMs ?? shownMs) }) : t('dialog.loading')}
    </div>
  )
}
