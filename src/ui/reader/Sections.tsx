/** The layout that all kinds of links share: the answer and its buttons, one figure, and what follows below. */
import type { TraceMoment } from '#facts/trace/moment.ts'
import type { Result } from '#narration/result/types.ts'
import { isAtSharedMoment } from '#store/links/arrival.ts'
import {
  type CSSProperties,
  type ReactNode,
  type RefObject,
  useDeferredValue,
  useLayoutEffect,
  useRef,
  useState,
} from 'react'
import { Progress } from '../shell/Progress.tsx'
import { useSession, useWords } from '../widgets/context.ts'
import { lazily } from '../widgets/lazily.tsx'
import { Unbroken } from '../widgets/Unbroken.tsx'
import styles from './reader.module.css'

const Setup = lazily(async () => (await import('./Setup.tsx')).Setup)
const NextQuestions = lazily(async () => (await import('./NextQuestions.tsx')).NextQuestions)
const ReplyChanges = lazily(async () => (await import('../panels/explain/compare/Changes.tsx')).ReplyChanges)

export interface ResultProps {
  readonly now: TraceMoment
  readonly result: Result
}

/** As in `preview.ts`. */
export function useTitle(): string {
  const { t } = useWords('reader')
  return useSession(({ arrival }) => arrival?.title || arrival?.headline) || t('untitled')
}

export function Heading({ above, headline }: { readonly above?: ReactNode; readonly headline: string }): ReactNode {
  return (
    <>
      {above ? <div>{above}</div> : null}
      <h2 data-conclusion>
        <Unbroken text={headline} />
      </h2>
    </>
  )
}

/** The heading that the link claims, as long as the page shows what was shared. */
export function useClaimedHeading(): { readonly above: string; readonly headline: string } | null {
  return (
    useSession((session) => (!session.arrival?.place || isAtSharedMoment(session) ? session.arrival : null)) ?? null
  )
}

/** Until the run or the page's code has arrived. It looks like the first paint. */
export function Pending(): ReactNode {
  const claimed = useClaimedHeading()
  const title = useTitle()
  return (
    <div className="reader-sections" aria-busy>
      <div className={`reader-answer ${styles.answer}`} data-repeats-title={claimed?.headline === title || undefined}>
        {claimed?.headline ? <Heading above={claimed.above} headline={claimed.headline} /> : null}
      </div>
      <div className="reader-figure reader-pending">
        <Progress />
      </div>
    </div>
  )
}

/** The distance from the top of the page. It changes with the length of the texts above the element. */
function useTop(element: RefObject<HTMLElement | null>, above: RefObject<HTMLElement | null>): number {
  const [top, setTop] = useState(0)
  useLayoutEffect(() => {
    const measure = (): void => setTop(Math.round((element.current?.getBoundingClientRect().top ?? 0) + scrollY))
    const observer = new ResizeObserver(measure)
    const earlier = above.current?.closest('main')?.children ?? []
    for (const observed of [above.current, ...earlier]) if (observed) observer.observe(observed)
    measure()
    return () => observer.disconnect()
  }, [element, above])
  return top
}

/**
 * At `rest` the page shows a result, and the figure has its whole height. In `steps` and in a `replay` the text keeps
 * changing, so the buttons stay in place and the figure ends with the window.
 */
export type Mode = 'rest' | 'steps' | 'replay'

interface SectionsProps {
  readonly mode?: Mode
  /** The text of the answer's heading. If the title says the same, only screen readers get it. */
  readonly headline: string
  readonly answer: ReactNode
  readonly controls?: ReactNode
  readonly figure: ReactNode
  /** The result whose next questions are listed. */
  readonly described?: ResultProps | null
  /** Stands between the figure and the setup. */
  readonly children?: ReactNode
}

/** For a reply, what its sender has changed. Its length is unknown at the first paint, so it follows the answer. */
function Reply(): ReactNode {
  const earlier = useSession((session) =>
    isAtSharedMoment(session) && session.comparedWith === null ? session.arrival?.earlier?.document : undefined,
  )
  return earlier ? <ReplyChanges before={earlier} /> : null
}

export function Sections(props: SectionsProps): ReactNode {
  const { mode = 'rest', headline, answer, controls, figure, described, children } = props
  const { t } = useWords('overview')
  const title = useTitle()
  // The code of the lower sections loads and runs only after the figure.
  const isFigureDrawn = useDeferredValue(true, false)
  const rest = described ? <NextQuestions {...described} below={<Setup />} /> : <Setup />
  const answerElement = useRef<HTMLElement>(null)
  const figureElement = useRef<HTMLDivElement>(null)
  const style = { '--figure-top': `${useTop(figureElement, answerElement)}px` } as CSSProperties
  useLayoutEffect(() => void (mode !== 'rest' && scrollTo(0, 0)), [mode])
  return (
    <div className={`reader-sections ${styles.sections}`} data-mode={mode} style={style}>
      <div className={styles.lead}>
        <section
          ref={answerElement}
          className={`reader-answer ${styles.answer}`}
          aria-label={t('caption')}
          tabIndex={-1}
          data-caption
          data-main-focus
          data-repeats-title={(mode !== 'replay' && headline === title) || undefined}
        >
          {answer}
          <Reply />
        </section>
        {controls ? <div className={styles.controls}>{controls}</div> : null}
      </div>
      <div ref={figureElement} className={`reader-figure ${styles.figure}`}>
        {figure}
        <Progress />
      </div>
      <div className={styles.more}>
        {children}
        {isFigureDrawn ? rest : null}
      </div>
    </div>
  )
}
