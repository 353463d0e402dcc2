/** Handout of the open run: title, note and link, the storyboard's pictures with room for notes, a question. */
import { LANGUAGES } from '#content/locales/languages.ts'
import { HANDOUT_TEXTS } from '#content/locales/features/handout.ts'
import { titleOf } from '#store/links/builtIn.ts'
import { currentBranch, type Session } from '#store/session/session.ts'
import { type ReactNode, useMemo, useState } from 'react'
import { useApp, useWords } from '../../../widgets/context.ts'
import { LONGEST_QR, Qr } from '../../../widgets/Qr.tsx'
import { WordsFields } from '../dialog/BriefingForm.tsx'
import { Privacy } from '../dialog/Privacy.tsx'
import { useSharing } from '../dialog/useSharing.ts'
import { useLink } from '../dialog/Share.tsx'
import { type BriefingForm, useBriefing } from '../dialog/useBriefing.ts'
import { type Frame, imageUrl } from '../storyboard/frames.ts'
import { StepPictures } from '../storyboard/StepPictures.tsx'
import { Bar } from './Bar.tsx'
import styles from './handout.module.css'
import { Lines } from './Lines.tsx'
import { typedLink } from './typedLink.ts'
import { useBoardFrames } from './useBoardFrames.ts'

/** The session at the moment of the first picture, to which the printed link leads. */
function useStart(frames: readonly Frame[]): Session {
  const { store } = useApp()
  const [session] = useState(() => store.getState())
  const [first] = frames
  return useMemo(
    () => (first ? { ...session, cursor: { ordinal: first.ordinal, at: first.at } } : session),
    [session, first],
  )
}

function Link({ session, form, isOriginal }: Pick<SheetProps, 'session' | 'form' | 'isOriginal'>): ReactNode {
  const { t, colon } = useWords(HANDOUT_TEXTS)
  const link = useLink(session, form.briefing, isOriginal)
  if (!link || link.length > LONGEST_QR) return null
  const typed = typedLink(link)
  return (
    <figure className={styles.qr}>
      <Qr text={link} />
      <figcaption>
        {t('openRun')}
        {typed === null ? null : (
          <>
            {colon}
            <a href={link}>{typed}</a>
          </>
        )}
      </figcaption>
    </figure>
  )
}

interface SheetProps {
  readonly frames: readonly Frame[]
  readonly session: Session
  readonly form: BriefingForm
  readonly isLined: boolean
  readonly isOriginal: boolean
}

function Sheet({ frames, session, form, isLined, isOriginal }: SheetProps): ReactNode {
  const { t, lang, seconds } = useWords(HANDOUT_TEXTS)
  const { title, note, question } = form.fields
  return (
    <article className={styles.paper} lang={LANGUAGES[lang].tag}>
      <header className={styles.head}>
        <div>
          <h1>{title.trim() || titleOf(currentBranch(session).document, lang) || 'Mesoscope'}</h1>
          {note.trim() === '' ? null : <p className={styles.written}>{note}</p>}
          {isLined ? (
            <p className={styles.who}>
              {t('name')} <i /> {t('date')} <i />
            </p>
          ) : null}
        </div>
        <Link session={session} form={form} isOriginal={isOriginal} />
      </header>
      {frames.map(({ picture, caption, ordinal, at }, n) => (
        <section key={`${ordinal} ${n}`} className={styles.step}>
          <h2>{`${n + 1}. ${caption}`}</h2>
          <figure>
            <img alt={caption} width={picture.width} height={picture.height} src={imageUrl(picture)} />
            <figcaption>{t('time.s', { s: seconds(at) })}</figcaption>
          </figure>
          {isLined ? <Lines count={2} /> : null}
        </section>
      ))}
      {question.trim() === '' ? null : (
        <section className={styles.turn}>
          <p className={styles.written}>
            <strong>{question}</strong>
          </p>
          <Lines count={4} />
        </section>
      )}
    </article>
  )
}

export function BoardPaper(): ReactNode {
  const { store } = useApp()
  const { t } = useWords(HANDOUT_TEXTS)
  const { frames, done, toDraw, drawn } = useBoardFrames()
  const session = useStart(frames)
  const form = useBriefing(session)
  const sharing = useSharing(session)
  const [isLined, setLined] = useState(true)
  const { trace, scenario } = currentBranch(store.getState())
  return (
    <>
      <Bar
        progress={done ? '' : t('drawing')}
        option={t('lines')}
        isChosen={isLined}
        onChoose={setLined}
        isReady={done}
      />
      <div className={styles.desk} aria-busy={!done}>
        <div className={styles.form}>
          <WordsFields {...form} />
          {sharing.isSensitive ? <Privacy {...sharing} /> : null}
        </div>
        <Sheet frames={frames} session={session} form={form} isLined={isLined} isOriginal={sharing.isOriginal} />
      </div>
      {toDraw.length > 0 ? <StepPictures trace={trace} scenario={scenario} records={toDraw} onDone={drawn} /> : null}
    </>
  )
}
