/**
 * Title, note and question of the opened link, shown above the diagram. If the link contains an end moment, playing
 * stops there and the question appears. All of it is untrusted text and rendered as plain text.
 */
import { BRIEFING_TEXTS } from '#content/locales/features/briefing.ts'
import type { LinkBriefing, LinkPosition } from '#model/link/types.ts'
import { briefings, briefingOf, showBriefing } from '#store/links/briefing.ts'
import { momentIn } from '#store/links/link.ts'
import { type ReactNode, useEffect, useMemo, useState } from 'react'
import { useStore } from 'zustand'
import { Button, IconButton } from '../../../widgets/Button.tsx'
import { useApp, useBranch, useSession, useWords } from '../../../widgets/context.ts'
import styles from './briefing.module.css'

/** Ordinal at which playing stops; null if there is none or the run has not reached it. */
function useStop(until: LinkPosition | null): number | null {
  const { opener } = useApp()
  const trace = useBranch((branch) => branch.trace)
  const halted = useBranch((branch) => branch.halted)
  const aheadMs = useBranch((branch) => branch.aheadMs)
  const revision = useBranch((branch) => branch.revision)
  const stop = useMemo(
    () => (until === null || revision < 0 ? null : (momentIn({ trace, halted, aheadMs }, until)?.ordinal ?? null)),
    [trace, halted, aheadMs, revision, until],
  )
  useEffect(() => {
    if (until !== null && stop === null) opener.writer.reach(until.ordinal)
  }, [opener, until, stop])
  return stop
}

/** Stops playing at the link's end moment, however playing was started. */
function useStopping(stop: number | null): void {
  const { intents } = useApp()
  const runsFree = useSession(
    ({ playing, playUntil, cursor }) => playing && playUntil === null && stop !== null && cursor.ordinal < stop,
  )
  useEffect(() => {
    if (runsFree && stop !== null) intents.playUntil(stop)
  }, [intents, runsFree, stop])
}

function Way({ stop }: { readonly stop: number }): ReactNode {
  const { intents, store } = useApp()
  const say = useWords(BRIEFING_TEXTS).t
  const [start] = useState(() => store.getState().cursor)
  const isThere = useSession((session) => session.cursor.ordinal >= stop)
  const playing = useSession((session) => session.playing)
  const again = (): void => {
    intents.seek(start)
    intents.playUntil(stop)
  }
  if (playing) return null
  if (!isThere)
    return (
      <Button look="primary" onClick={() => intents.playUntil(stop)}>
        {say('play')}
      </Button>
    )
  return (
    <>
      {start.ordinal < stop ? <Button onClick={again}>{say('again')}</Button> : null}
      <Button look="primary" onClick={() => intents.setPlaying(true)}>
        {say('goOn')}
      </Button>
    </>
  )
}

function Card({ briefing }: { readonly briefing: LinkBriefing }): ReactNode {
  const { store } = useApp()
  const say = useWords(BRIEFING_TEXTS).t
  const { title, note, question, until } = briefing
  const stop = useStop(until)
  useStopping(stop)
  const isAsked = useSession((session) => until === null || (stop !== null && session.cursor.ordinal >= stop))
  return (
    <section className={styles.card} aria-label={say('card')}>
      <div className={styles.words}>
        <small>{say('from')}</small>
        {title === '' ? null : <h2 dir="auto">{title}</h2>}
        {note === '' ? null : <p dir="auto">{note}</p>}
        <div aria-live="polite">
          {question !== '' && isAsked ? (
            <p className={styles.question} dir="auto">
              {question}
            </p>
          ) : null}
        </div>
      </div>
      {stop === null ? null : <Way stop={stop} />}
      <IconButton icon="cross" label={say('close')} onClick={() => showBriefing(store.getState(), null)} />
    </section>
  )
}

export function Briefing(): ReactNode {
  useStore(briefings)
  const briefing = useSession(briefingOf)
  return briefing ? <Card key={briefing.title + briefing.question} briefing={briefing} /> : null
}
