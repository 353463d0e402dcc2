/** Short messages at the edge of the page, such as a new branch or a refused edit. Screen readers announce them. */
import type { Words } from '#content/locales/words.ts'
import type { Notice } from '#store/session/session.ts'
import { type CSSProperties, type ReactNode, useEffect, useLayoutEffect, useState } from 'react'
import { Button, IconButton } from '../widgets/Button.tsx'
import { useApp, useSession, useWords } from '../widgets/context.ts'
import { Icon } from '../widgets/Icon.tsx'
import { useIssueText } from '../widgets/issueText.ts'
import styles from './shell.module.css'

/** Time after which information disappears; errors stay until the user closes them. */
const NEWS_MS = 8000

export function noticeText({ maybe }: Words, { key, params }: Notice): string {
  return maybe(key, params, key)
}

function Card({ notice }: { readonly notice: Notice }): ReactNode {
  const { intents } = useApp()
  const words = useWords()
  const issueText = useIssueText()
  const { n, tone, details, params, act } = notice
  const about = notice.cause && issueText({ message: String(params['about']), cause: notice.cause })
  const shown = about ? { ...notice, params: { ...params, about } } : notice
  useEffect(() => {
    if (tone !== 'info' || act) return
    const timer = setTimeout(() => intents.dismiss(n), NEWS_MS)
    return () => clearTimeout(timer)
  }, [n, tone, act, intents])
  return (
    <li className={styles.notice} data-tone={tone}>
      <Icon name={tone === 'info' ? 'info' : 'warning'} />
      <div>
        <p>{noticeText(words, shown)}</p>
        {details ? (
          <ul>
            {details.slice(0, 8).map(({ path, message, cause }) => (
              <li key={`${path} ${message}`}>
                <code>{path || '/'}</code> {issueText({ message, cause })}
              </li>
            ))}
          </ul>
        ) : null}
        {act ? <Button onClick={act.run}>{words.maybe(act.label, {}, act.label)}</Button> : null}
      </div>
      <IconButton icon="cross" label={words.t('notice.dismiss')} onClick={() => intents.dismiss(n)} />
    </li>
  )
}

/**
 * Distance between the window's lower edge and the diagram, px: notices are placed over the diagram, not over the
 * panels below it.
 */
function useUnderDiagram(isShown: boolean): number {
  const [height, setHeight] = useState(0)
  useLayoutEffect(() => {
    const diagram = isShown ? document.querySelector('[role=application]') : null
    if (!diagram) return undefined
    const measure = (): void => setHeight(Math.max(0, innerHeight - diagram.getBoundingClientRect().bottom))
    const sizes = new ResizeObserver(measure)
    sizes.observe(diagram)
    measure()
    return () => sizes.disconnect()
  }, [isShown])
  return height
}

export function Notices(): ReactNode {
  const { t } = useWords()
  const notices = useSession((session) => session.notices)
  const under = { '--under-diagram': `${useUnderDiagram(notices.length > 0)}px` } as CSSProperties
  return (
    <section
      style={under}
      className={styles.notices}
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
