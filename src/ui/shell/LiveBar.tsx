/**
 * Bar below the diagram for a live cluster: the last program that sent a request, the delay of playback, and a button back
 * to the present.
 */
import { playbackLagMs } from '#store/live/delay.ts'
import { liveStore } from '#store/live/live.ts'
import type { ReactNode } from 'react'
import { useStore } from 'zustand'
import { Button } from '../widgets/Button.tsx'
import { useSession, useWords } from '../widgets/context.ts'
import styles from './liveBar.module.css'

/**
 * Delay, s, from which playback is behind: playing a launch message by message takes longer than the launch itself.
 */
const BEHIND_S = 5

export function LiveBar(): ReactNode {
  const { t } = useWords('live')
  // `watch` returns to the present.
  const { followsPresent, requests, watch, now, full, isDisconnected } = useStore(liveStore)
  const behind = useSession((session) => (followsPresent ? Math.floor(playbackLagMs(session, now) / 1000) : 0))
  if (isDisconnected)
    return (
      <section className={styles.bar} data-live data-disconnected aria-label={t('live.title')}>
        <b>{t('live.disconnected')}</b>
        <span role="alert">{t('live.reconnecting')}</span>
      </section>
    )
  const last = requests.at(-1)
  const isPresent = followsPresent && behind < BEHIND_S
  return (
    <section className={styles.bar} data-live aria-label={t('live.title')}>
      {followsPresent ? <b>{isPresent ? t('live.follows') : t('live.behind', { s: behind })}</b> : null}
      {isPresent ? null : <Button onClick={() => watch?.()}>{t('live.return')}</Button>}
      <output title={requests.map(({ who, what }) => t('live.talk', { who, what })).join('\n')}>
        {last ? t('live.talk', { who: last.who, what: last.what }) : t('live.nobody')}
      </output>
      {full ? (
        <p className={styles.full} role="alert">
          {t('live.full')}
        </p>
      ) : null}
    </section>
  )
}
