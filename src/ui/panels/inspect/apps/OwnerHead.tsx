/** The head of the track of an owner of tasks (an app or a framework): status icon, name, state, and buttons. */
import type { Owner } from '#facts/trace/owners.ts'
import type { AppStatus } from '#facts/why/appState.ts'
import { isHighlighted } from '#store/session/highlight.ts'
import { openDialog, type OpenPanelsStore } from '#store/session/openPanels.ts'
import type { ComponentProps, CSSProperties, ReactNode } from 'react'
import { useStore } from 'zustand'
import { Button, IconButton, useShortcut } from '../../../widgets/Button.tsx'
import { useApp, useOpenPanels, useWords } from '../../../widgets/context.ts'
import { MenuButton } from '../../../widgets/Menu.tsx'
import { textWidth, truncate } from '../../../widgets/textWidth.ts'
import { useHidesCauses } from '../../../widgets/useHidesCauses.ts'
import { useHighlight } from '../../../widgets/useHighlight.ts'
import type { StatusText } from './statusLine.ts'
import styles from './heads.module.css'

/** What the timeline gives each head: its place, and the button that unfolds its row. */
export interface HeadItem {
  readonly style: CSSProperties
  readonly width: number
  readonly height: number
  /** The width of the head of the same workload. A line of details is wider. */
  readonly headWidth: number
  readonly toggle: ReactNode
}

/** A name is bold and a little larger, so it is this much wider than `textWidth` measures. */
const NAME_SCALE = 1.17
/** The room that is not text: toggle, icon, menu and gaps; and the padding of “Why?”. */
const CHROME_PX = { head: 80, why: 8, gap: 8 }
const MAX_STATE_SHARE = 0.6
const LINE_PX = 20
/** Lines break between words, so a wrapped text cannot fill them. */
const WRAPPED_FILL = 0.8

/** Dashed: waiting. Triangle: in trouble (`unhealthy`). Filled: running. Outline: starting or stopped. */
function StatusIcon({ status }: { readonly status: AppStatus }): ReactNode {
  return (
    <svg className={styles.mark} data-status={status} viewBox="2 2 16 16" aria-hidden="true" data-picture>
      {status === 'unhealthy' ? (
        <path d="M10 3.5l7 12.5H3zM10 8.5v3.5M10 14.2v.2" />
      ) : (
        <rect x="5" y="5" width="10" height="10" rx="3" />
      )}
    </svg>
  )
}

interface ShortenedTextProps {
  readonly text: string
  readonly width: number
  readonly isStrong?: boolean
  /** Shown if the text does not fit. */
  readonly short?: string | undefined
}

/** A text that is shortened to a width. Its tooltip and screen readers keep the whole. */
export function ShortenedText({ text, width, isStrong = false, short = text }: ShortenedTextProps): ReactNode {
  const room = isStrong ? width / NAME_SCALE : width
  if (textWidth(text) <= room) return <span>{text}</span>
  const shown = truncate(short, room)
  const isBeginning = text.startsWith(shown)
  return (
    <>
      <span aria-hidden={!isBeginning || undefined} data-tip={text}>
        {shown}
      </span>
      <span className="unseen">{isBeginning ? text.slice(shown.length) : text}</span>
    </>
  )
}

/** Opens the dialog “Why is it waiting?” for an app or a framework. */
export const openWhy = (panels: OpenPanelsStore, { app, framework }: Owner): void =>
  openDialog(panels, 'why', app ?? framework, framework)

export function WhyButton({ owner, name }: { readonly owner: Owner; readonly name: string }): ReactNode {
  const { panels } = useApp()
  const { t } = useWords()
  const label = t('apps.whyOf', { name })
  const shortcut = useShortcut('why')
  return (
    <Button
      variant="link"
      className={styles.why}
      aria-label={label}
      data-tip={label}
      data-chord={shortcut}
      data-not-exported
      onClick={() => openWhy(panels, owner)}
    >
      {t('apps.why')}
    </Button>
  )
}

type HeadMenuProps = Pick<ComponentProps<typeof MenuButton>, 'groups' | 'onOpen'> & { readonly label: string }

export function HeadMenu({ label, ...menu }: HeadMenuProps): ReactNode {
  return <MenuButton trigger={<IconButton icon="more" label={label} data-not-exported />} {...menu} />
}

/** Passes a click on the head's text to its name, which is the control for keyboards and screen readers. */
function forwardClicks(head: HTMLElement | null): () => void {
  const forward = ({ target }: Event): void => {
    if (target instanceof Element && !target.closest('button, [role=menu]'))
      head?.querySelector<HTMLElement>('[aria-pressed]')?.click()
  }
  head?.addEventListener('click', forward)
  return () => head?.removeEventListener('click', forward)
}

/** What a head says. */
export interface HeadFacts {
  readonly name: string
  readonly status: AppStatus
  /** The whole state in words, the count with which it begins, and that count's bare numbers. */
  readonly state: StatusText
  readonly hasWhy: boolean
  readonly isDegraded?: boolean
}

/** Name and state share one line. To fit, a long id is cut to its last part, then the state to its numbers, then the name. */
function useTextRoom({ headWidth }: HeadItem, { name, state, hasWhy }: HeadFacts) {
  const { t } = useWords()
  const textPx = headWidth - CHROME_PX.head - (hasWhy ? textWidth(t('apps.why')) + CHROME_PX.why : 0)
  const shortName = name.includes('/', 1) ? `…${name.slice(name.lastIndexOf('/'))}` : name
  const besidePx = [name, shortName]
    .map((text) => textPx - CHROME_PX.gap - Math.ceil(NAME_SCALE * textWidth(text)))
    .find((px) => px >= textWidth(state.short))
  const shortState = besidePx === undefined ? (state.numbers ?? state.short) : state.short
  const statePx = besidePx ?? Math.min(Math.ceil(textWidth(shortState)), MAX_STATE_SHARE * textPx)
  const fitting = state.brief !== undefined && textWidth(state.brief) <= statePx ? state.brief : shortState
  return { shortName, shortState: fitting, namePx: textPx - CHROME_PX.gap - statePx, statePx }
}

/** Whether a head says why its owner waits: not if the learner is to find that out, or the caption says it. */
export function useShowsCause(owner: Owner): boolean {
  const isCaptionAboutOwner = useStore(useApp().playback.status, (status) => isHighlighted(status.owner, owner))
  const hasCaption = useOpenPanels(({ lesson }) => lesson === null) // There is no caption during a lesson.
  return !useHidesCauses() && !(hasCaption && isCaptionAboutOwner)
}

interface OwnerHeadProps extends ComponentProps<'li'> {
  readonly item: HeadItem
  readonly owner: Owner
  readonly facts: HeadFacts
}

export function OwnerHead({ item, owner, facts, children, ...head }: OwnerHeadProps): ReactNode {
  const { name, status, state, hasWhy } = facts
  const { highlight } = useApp()
  const isSelected = isHighlighted(useHighlight().owner, owner)
  const { shortName, shortState, namePx, statePx } = useTextRoom(item, facts)
  return (
    <li
      {...head}
      ref={forwardClicks}
      className={styles.head}
      style={item.style}
      data-selected={isSelected || undefined}
    >
      {item.toggle}
      <StatusIcon status={status} />
      <div className={styles.text}>
        <button
          type="button"
          className={styles.name}
          aria-pressed={isSelected}
          onClick={() => highlight.toggleOwner(owner)}
        >
          <ShortenedText text={name} short={shortName} width={namePx} isStrong />
        </button>
        <p data-trouble={status === 'unhealthy' || facts.isDegraded || undefined}>
          <ShortenedText text={state.full} short={shortState} width={statePx} />
        </p>
      </div>
      {hasWhy ? <WhyButton owner={owner} name={name} /> : null}
      {children}
    </li>
  )
}

interface DetailsProps {
  readonly item: HeadItem
  readonly facts: HeadFacts
  readonly more: readonly (string | undefined)[]
}

/** The line below an unfolded head, across the whole timeline. It has the state if the head had to shorten it. */
export function Details({ item, facts, more }: DetailsProps): ReactNode {
  const { full } = facts.state
  const parts = textWidth(full) > useTextRoom(item, facts).statePx ? [full, ...more] : more
  const lines = item.height / LINE_PX
  const width = (item.width - CHROME_PX.head) * (lines > 1 ? lines * WRAPPED_FILL : 1)
  // The last parts are left out before any word is cut.
  const texts = parts.filter(Boolean).map((_, n, all) => all.slice(0, n + 1).join(' · '))
  const short = texts.findLast((text) => textWidth(text) <= width)
  return (
    <li className={styles.details} style={item.style}>
      <p>
        <ShortenedText text={texts.at(-1) ?? ''} short={short} width={width} />
      </p>
    </li>
  )
}
