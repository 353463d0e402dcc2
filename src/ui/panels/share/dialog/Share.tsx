/**
 * Dialog for sharing the current moment: a link with a title and a note, a QR code, an embed, pictures; the scenario
 * and the run as files; an app as a command.
 */
import { SHARE_TEXTS } from '#content/locales/features/share.ts'
import { BRIEFING_TEXTS } from '#content/locales/features/briefing.ts'
import type { LinkBriefing } from '#model/link/types.ts'
import { linkOf } from '#store/links/writeLink.ts'
import type { Session } from '#store/session/session.ts'
import { type ReactNode, useEffect, useState } from 'react'
import { useApp, useWords } from '../../../widgets/context.ts'
import { DialogFrame } from '../../../widgets/DialogFrame.tsx'
import { LONGEST_QR, Qr } from '../../../widgets/Qr.tsx'
import { UntilField, WordsFields } from './BriefingForm.tsx'
import { Copy } from './Copy.tsx'
import { Curl, Files, Pictures } from './Exports.tsx'
import { Privacy } from './Privacy.tsx'
import { useSharing } from './useSharing.ts'
import styles from './share.module.css'
import { type BriefingForm, useBriefing } from './useBriefing.ts'

/** Link to the moment; undefined while it is being created, null if the scenario is too large. */
export function useLink(
  session: Session,
  briefing: LinkBriefing | null,
  isOriginal: boolean,
): string | null | undefined {
  const [made, setMade] = useState<{ readonly link: string | null; readonly isOriginal: boolean } | null>(null)
  const words = JSON.stringify(briefing)
  useEffect(() => {
    let wanted = true
    void linkOf(session, JSON.parse(words) as LinkBriefing | null, isOriginal).then((fragment) => {
      const { origin, pathname } = location
      if (wanted) setMade({ link: fragment === null ? null : `${origin}${pathname}${fragment}`, isOriginal })
    })
    return () => {
      wanted = false
    }
  }, [session, words, isOriginal])
  // The original link must not stay on the screen while the redacted one is being made.
  return made?.isOriginal === isOriginal ? made.link : undefined
}

function QrOf({ text }: { readonly text: string }): ReactNode {
  const { t } = useWords(SHARE_TEXTS)
  return (
    <figure className={styles.qr}>
      <Qr text={text} />
      <figcaption>{t('share.qr')}</figcaption>
    </figure>
  )
}

function withoutPanels(link: string): string {
  return link.replace('#', '?embed=1#')
}

function embedOf(link: string): string {
  return `<iframe src="${withoutPanels(link)}" width="800" height="600" title="Mesoscope"></iframe>`
}

interface WordsPartProps {
  readonly session: Session
  readonly form: BriefingForm
  readonly isBare: boolean
  readonly onBare: (isBare: boolean) => void
}

/** Section for the link's texts; opened initially if any of them is filled in. */
function WordsPart({ session, form, isBare, onBare }: WordsPartProps): ReactNode {
  const say = useWords(BRIEFING_TEXTS).t
  const [wasWritten] = useState(form.briefing !== null)
  return (
    <details className={styles.words} open={wasWritten}>
      <summary>{say('more')}</summary>
      <WordsFields {...form} />
      <UntilField session={session} form={form} />
      <p className={styles.note}>{say('questionHint')}</p>
      <label className={styles.check}>
        <input type="checkbox" checked={isBare} onChange={(event) => onBare(event.target.checked)} />
        {say('bare')}
      </label>
    </details>
  )
}

function LinkPart({ session, isOriginal }: { readonly session: Session; readonly isOriginal: boolean }): ReactNode {
  const { t } = useWords(SHARE_TEXTS)
  const form = useBriefing(session)
  const [isBare, setBare] = useState(false)
  const made = useLink(session, form.briefing, isOriginal)
  if (made === null) return <p>{t('share.tooLarge')}</p>
  const whole = made ?? ''
  const link = isBare ? withoutPanels(whole) : whole
  return (
    <>
      <label className={styles.field}>
        <span>
          {t('share.link')} <small>{made ? t('share.length', { count: link.length }) : t('share.none')}</small>
        </span>
        <textarea data-first readOnly rows={3} value={link} onFocus={(event) => event.target.select()} />
      </label>
      <p className={styles.files}>
        <Copy text={link} label={t('share.copy')} look="primary" />
      </p>
      <WordsPart session={session} form={form} isBare={isBare} onBare={setBare} />
      <p className={styles.note}>{t('share.holds')}</p>
      {made && link.length <= LONGEST_QR ? <QrOf text={link} /> : null}
      <label className={styles.field}>
        <span>{t('share.embed')}</span>
        <textarea readOnly rows={3} value={made ? embedOf(whole) : ''} onFocus={(event) => event.target.select()} />
      </label>
      <p className={styles.files}>
        <Copy text={embedOf(whole)} label={t('share.copyEmbed')} />
      </p>
    </>
  )
}

export function Share(): ReactNode {
  const { store } = useApp()
  const { t } = useWords(SHARE_TEXTS)
  // The moment at which the dialog was opened, even if the run continues playing.
  const [session] = useState(() => store.getState())
  const sharing = useSharing(session)
  const { isOriginal } = sharing
  return (
    <DialogFrame title={t('share.title')}>
      {sharing.isSensitive ? <Privacy {...sharing} /> : null}
      <LinkPart session={session} isOriginal={isOriginal} />
      <Pictures />
      <Files isOriginal={isOriginal} />
      <Curl isOriginal={isOriginal} />
    </DialogFrame>
  )
}
