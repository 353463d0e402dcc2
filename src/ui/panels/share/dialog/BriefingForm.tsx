/** Form for a link's title, note and question, and for the moment up to which it plays. */
import { BRIEFING_TEXTS } from '#content/locales/features/briefing.ts'
import type { Words } from '#content/locales/words.ts'
import { LONGEST_WORDS } from '#model/link/briefing.ts'
import { beatsIn } from '#store/playback/beats.ts'
import { currentBranch, type Session } from '#store/session/session.ts'
import type { ReactNode } from 'react'
import { useWords } from '../../../widgets/context.ts'
import { markerName } from '../../../widgets/names.ts'
import { stepCaption } from '../storyboard/captions.ts'
import styles from './share.module.css'
import type { BriefingForm } from './useBriefing.ts'

interface StopPoint {
  readonly ordinal: number
  readonly at: number
  readonly name: string
}

/** Upper limit of following steps in the list. */
const MAX_STEPS = 12

/** Moments after the cursor up to which a link can play: storyboard frames, markers, and the next steps. */
function momentsAhead(words: Words, session: Session): readonly StopPoint[] {
  const { trace, frames = [], markers } = currentBranch(session)
  const found = new Map<number, StopPoint>()
  const beats = beatsIn(trace)
  let ordinal = beats.next(session.cursor.ordinal, () => true)
  while (ordinal >= 0 && found.size < MAX_STEPS) {
    found.set(ordinal, { ordinal, at: trace.at[ordinal] as number, name: stepCaption(words, trace, ordinal) })
    ordinal = beats.next(ordinal, () => true)
  }
  for (const [n, marker] of markers.entries())
    found.set(marker.ordinal, { ...marker, name: markerName(words, marker, n) })
  for (const { ordinal: own, at, caption } of frames) found.set(own, { ordinal: own, at, name: caption })
  return [...found.values()]
    .filter((moment) => moment.ordinal > session.cursor.ordinal && moment.ordinal < trace.count)
    .toSorted((a, b) => a.ordinal - b.ordinal)
}

/** Fields for title, note and question. */
export function WordsFields({ fields, change }: Pick<BriefingForm, 'fields' | 'change'>): ReactNode {
  const say = useWords(BRIEFING_TEXTS).t
  return (
    <>
      <label className={styles.field}>
        {say('title')}
        <input
          value={fields.title}
          maxLength={LONGEST_WORDS.title}
          onChange={(event) => change({ title: event.target.value })}
        />
      </label>
      <label className={styles.field}>
        {say('note')}
        <textarea
          rows={2}
          value={fields.note}
          maxLength={LONGEST_WORDS.note}
          onChange={(event) => change({ note: event.target.value })}
        />
      </label>
      <label className={styles.field}>
        {say('question')}
        <input
          value={fields.question}
          maxLength={LONGEST_WORDS.question}
          onChange={(event) => change({ question: event.target.value })}
        />
      </label>
    </>
  )
}

/** Field for the moment up to which the link plays. */
export function UntilField({
  session,
  form: { fields, change },
}: {
  readonly session: Session
  readonly form: BriefingForm
}): ReactNode {
  const words = useWords()
  const say = useWords(BRIEFING_TEXTS).t
  const moments = momentsAhead(words, session)
  const isKnown = moments.some(({ ordinal }) => String(ordinal) === fields.until)
  return (
    <label className={styles.field}>
      {say('until')}
      <select value={isKnown ? fields.until : ''} onChange={(event) => change({ until: event.target.value })}>
        <option value="">{say('still')}</option>
        {moments.map(({ ordinal, at, name }) => (
          <option key={ordinal} value={ordinal}>
            {say('moment', { s: words.seconds(at), name })}
          </option>
        ))}
      </select>
    </label>
  )
}
