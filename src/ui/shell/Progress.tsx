/** Says what the page is waiting for, once that takes long: a download, or the simulation up to a moment. */
import { type Session, currentBranch } from '#store/session/session.ts'
import { isCatchingUpTo } from '#store/session/simulated.ts'
import { type ReactNode, useEffect, useState } from 'react'
import { useStore } from 'zustand'
import { Button } from '../widgets/Button.tsx'
import { useApp, useSession, useWords } from '../widgets/context.ts'
import styles from './progress.module.css'

const SHOWN_AFTER_MS = 500

const isBehindCursor = (session: Session): boolean => isCatchingUpTo(currentBranch(session), session.cursor.at)

export function Progress(): ReactNode {
  const { lifetimes, lookAhead } = useApp().opener.writer
  const isLoading = useStore(lifetimes.isLoading)
  const hasRequests = useStore(lookAhead.requests, (requests) => requests.length > 0)
  const isSimulating = useSession((session) => session.opening || isBehindCursor(session))
  return isLoading || hasRequests || isSimulating ? <DelayedCard isLoading={isLoading} /> : null
}

function DelayedCard({ isLoading }: { readonly isLoading: boolean }): ReactNode {
  const [isDue, setIsDue] = useState(false)
  useEffect(() => {
    const timer = setTimeout(() => setIsDue(true), SHOWN_AFTER_MS)
    return () => clearTimeout(timer)
  }, [])
  return isDue ? <Card isLoading={isLoading} /> : null
}

/** `part` is the finished fraction, if the wait has a known end. */
function useStatus(isLoading: boolean): { readonly text: string; readonly part?: number } {
  const { t, number } = useWords()
  const session = useSession((state) => state)
  const { opening, cursor, awaitedLinkOrdinal } = session
  const branch = currentBranch(session)
  const held = useStore(useApp().client.heldProgress, (progress) =>
    progress?.epoch === branch.epoch ? progress : null,
  )
  const simulatedUntilMs = held?.aheadMs ?? branch.simulatedUntilMs
  if (isLoading || opening) return { text: t('shell.opening') }
  const n = held?.records ?? branch.trace.ordinalAt(simulatedUntilMs) + 1
  if (typeof awaitedLinkOrdinal === 'number') {
    const count = awaitedLinkOrdinal + 1
    return { text: t('replay.progress', { n: Math.min(n, count), count }), part: n / Math.max(1, count) }
  }
  const s = number(simulatedUntilMs / 1000, 1)
  if (!isBehindCursor(session) || simulatedUntilMs > cursor.at) return { text: t('progress.ahead', { s, n }) }
  return { text: t('progress.time', { s, n, end: number(cursor.at / 1000, 1) }), part: simulatedUntilMs / cursor.at }
}

function Card({ isLoading }: { readonly isLoading: boolean }): ReactNode {
  const { intents } = useApp()
  const { t } = useWords()
  const { text, part } = useStatus(isLoading)
  return (
    <div className={styles.card}>
      <p>{text}</p>
      <progress value={part} aria-label={text} />
      {part === undefined ? null : <Button onClick={() => intents.stopReplaying()}>{t('replay.stop')}</Button>}
    </div>
  )
}
