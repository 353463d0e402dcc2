/** The head of a handout: title, summary, lines for name and date, and the link to the lesson. */
import { documentText } from '#content/locales/documentText.ts'
import type { Lesson } from '#model/lesson/document.ts'
import { isLocalAddress } from '#store/links/publicAddress.ts'
import { withoutNotes } from '#model/lesson/notes.ts'
import { linkOfLesson } from '#store/links/writeLink.ts'
import { type ReactNode, useCallback } from 'react'
import { MAX_QR_LENGTH, Qr } from '#ui/widgets/Qr.tsx'
import { useWords } from '#ui/widgets/context.ts'
import { useResolved } from '#ui/widgets/useResolved.ts'
import { FigureSheet, type Sheet } from './FigureSheet.tsx'
import styles from './handout.module.css'
import { shortLinkForTyping } from './typedLink.ts'

export interface HeadProps {
  readonly lesson: Lesson
  readonly pageUrl: string | null
  /** Whether the link includes values that can hold secrets. */
  readonly includesSecrets: boolean
}

/** Link and QR code. Only URLs short enough to type are printed: that of a built-in lesson or a built-in scenario. */
function Link({ lesson, pageUrl, includesSecrets }: HeadProps): ReactNode {
  const { t, colon } = useWords('handout')
  const { id } = lesson
  const createLinkSuffix = useCallback(
    async () =>
      id === undefined ? linkOfLesson(withoutNotes(lesson), includesSecrets) : `?lesson=${encodeURIComponent(id)}`,
    [id, lesson, includesSecrets],
  )
  const suffix = useResolved(createLinkSuffix)
  if (!suffix || pageUrl === null) return null
  const link = `${pageUrl}${suffix}`
  // Only built-in lessons have an id. Any other link contains the whole lesson, and needs a larger code.
  const isBuiltIn = id !== undefined
  const qrPx = isBuiltIn ? 96 : 150
  const shortLink = shortLinkForTyping(link)
  return (
    <figure className={styles.qr}>
      {link.length <= MAX_QR_LENGTH ? <Qr text={link} sizePx={qrPx} /> : null}
      <figcaption>
        {isBuiltIn ? `${t('open')}${colon}` : null}
        <a href={link}>{isBuiltIn ? link : t('open')}</a>
        {shortLink === null ? null : <p>{`${t('openRun')}${colon}${shortLink}`}</p>}
        {link.length > MAX_QR_LENGTH ? <p>{t('noQr')}</p> : null}
        {isLocalAddress(pageUrl) ? <p>{t('local')}</p> : null}
      </figcaption>
    </figure>
  )
}

function NameAndDate(): ReactNode {
  const { t } = useWords('handout')
  return (
    <p className={styles.who}>
      {t('name')} <i /> {t('date')} <i />
    </p>
  )
}

interface TitleLineProps {
  readonly title: string
  /** If given, it takes the title's place beside the name and date, and the title gets a line of its own. */
  readonly above?: string
  readonly children?: ReactNode
}

/** The head of a page that a figure fills. */
export function TitleLine({ title, above, children }: TitleLineProps): ReactNode {
  return (
    <header className={styles.titleLine}>
      <h1>{title}</h1>
      {above === undefined ? null : <small>{above}</small>}
      <NameAndDate />
      {children}
    </header>
  )
}

/** A `cover` is a page of its own, which takes the title. */
export function Head({ cover, ...props }: HeadProps & { readonly cover: Sheet | undefined }): ReactNode {
  const { lang } = useWords('handout')
  const { summary, subtitle } = props.lesson
  const title = documentText(props.lesson.title, lang)
  return (
    <>
      {cover ? (
        <div className={styles.cover}>
          <FigureSheet {...cover} title={<TitleLine title={title} />} />
        </div>
      ) : null}
      <header className={styles.head}>
        <div>
          {cover ? null : <h1>{title}</h1>}
          <p className={styles.written}>{documentText(summary ?? subtitle, lang)}</p>
          {cover ? null : <NameAndDate />}
        </div>
        <Link {...props} />
      </header>
    </>
  )
}
