/** Short messages at the edge of the page, such as a new branch or a refused edit. Screen readers announce them. */
import { translatedError } from '#content/locales/errorText.ts'
import { isReading } from '#store/links/arrival.ts'
import { isAboutBranches } from '#store/links/reading.ts'
import type { Notice } from '#store/session/session.ts'
import { type ReactNode, useEffect, useMemo, useRef, useState } from 'react'
import { Button, IconButton } from '../widgets/Button.tsx'
import { useApp, useOpenPanels, useSession, useWords } from '../widgets/context.ts'
import { Icon } from '../widgets/Icon.tsx'
import { Unbroken } from '../widgets/Unbroken.tsx'
import styles from './notices.module.css'

const SHORT_MS = 8000
const LONG_MS = 20_000
const MAX_DETAILS = 8
/** The notices that offer another run. */
const OFFERS = ['notice.latestRun', 'notice.live']

/** How long a notice shows, ms; null until it is closed. One with a button stays, unless it only reports an event. */
function lifetimeOf({ key, tone, button, details }: Notice): number | null {
  const isReport = key === 'notice.live' || key.startsWith('notice.import.')
  if (tone === 'error' || (button && !isReport)) return null
  return tone === 'info' && !button && !details ? SHORT_MS : LONG_MS
}

function Card({ notice }: { readonly notice: Notice }): ReactNode {
  const { intents } = useApp()
  const words = useWords()
  const { n: id, tone, details, params, button } = notice
  // `params.about` is the English text of the error `cause`.
  const about = notice.cause && translatedError(words, { message: String(params['about']), cause: notice.cause })
  const card = useRef<HTMLLIElement>(null)
  const lifetime = lifetimeOf(notice)
  useEffect(() => {
    if (lifetime === null) return undefined
    // An interval, so that we try again later if the user is pointing at the notice.
    const timer = setInterval(() => {
      if (!card.current?.matches(':hover, :focus-within')) intents.dismiss(id)
    }, lifetime)
    return () => clearInterval(timer)
  }, [id, lifetime, intents])
  return (
    <li ref={card} className={styles.notice} data-tone={tone}>
      <Icon name={tone === 'info' ? 'info' : 'warning'} />
      <div>
        <p>
          <Unbroken text={words.maybe(notice.key, about ? { ...params, about } : params, notice.key)} />
        </p>
        {details ? (
          <ul>
            {details.slice(0, MAX_DETAILS).map(({ path, message, cause }) => (
              <li key={`${path} ${message}`}>
                <code>{path || '/'}</code> {translatedError(words, { message, cause })}
              </li>
            ))}
          </ul>
        ) : null}
        {button ? <Button onClick={button.run}>{words.maybe(button.label, {}, button.label)}</Button> : null}
      </div>
      <IconButton icon="cross" label={words.t('notice.dismiss')} onClick={() => intents.dismiss(id)} />
    </li>
  )
}

export function Notices(): ReactNode {
  const { t } = useWords()
  const { store } = useApp()
  const hasFooter = useSession(({ view }) => view.figure !== 'overview')
  const isSharing = useOpenPanels(({ dialog }) => dialog?.name === 'share' || dialog?.name === 'shareLesson')
  const [pageStore] = useState(store) // An export replaces `store` for a moment.
  // Earlier notices would cover the link, so they wait until its dialog closes.
  const postponed = useMemo(() => (isSharing ? pageStore.getState().notices : []), [pageStore, isSharing])
  const hasDialog = useOpenPanels(({ dialog }) => dialog !== null)
  // The offer of another run would cover the dialog's buttons.
  const isPostponed = (notice: Notice): boolean =>
    postponed.includes(notice) || (hasDialog && OFFERS.includes(notice.key))
  const isOnReaderPage = useSession(isReading)
  const isForLab = (notice: Notice): boolean => isAboutBranches(notice) || OFFERS.includes(notice.key)
  const isShown = (notice: Notice): boolean => !isPostponed(notice) && !(isOnReaderPage && isForLab(notice))
  const notices = useSession((session) => session.notices).filter(isShown)
  return (
    <section
      className={styles.notices}
      data-above-footer={hasFooter || undefined}
      aria-label={t('notice.title')}
      aria-live="polite"
      aria-relevant="additions"
    >
      <ul>
        {notices.map((notice) => (
          <Card key={notice.n} notice={notice} />
        ))}
      </ul>
    </section>
  )
}
