/** The caption during Play: a list that grows by one sentence at each turn. */
import { isPlayingRows } from '#store/playback/moment.ts'
import type { Narration } from '#store/playback/status.ts'
import type { MouseEvent, ReactNode } from 'react'
import { useStore } from 'zustand'
import { colorVariables } from '../theme/fills.ts'
import { useApp, useSession } from '../widgets/context.ts'
import { Unbroken } from '../widgets/Unbroken.tsx'
import { useOwnerColor } from '../widgets/useOwnerColor.ts'
import styles from './caption.module.css'

/** Null unless Play is telling one. */
export function useNarration(): Narration | null {
  const narration = useStore(useApp().playback.status, (status) => status.narration)
  return useSession(isPlayingRows) ? narration : null
}

/** The narration replaces the button that began it, and must not take the second half of a double click on that. */
export const onSingleClick = (run: () => void) => (event: MouseEvent) => (event.detail > 1 ? undefined : run())

const reveal = (element: HTMLElement | null): void => void element?.scrollIntoView({ block: 'nearest' })

export function NarrationList({
  narration: { title, lines, isCurrent },
}: {
  readonly narration: Narration
}): ReactNode {
  const colorOf = useOwnerColor()
  const isEmbedded = useSession(({ embed }) => embed) // Scrolling would move the page around it.
  return (
    <div className={styles.narration}>
      <div className={styles.place}>
        <Unbroken text={title} />
      </div>
      <ol>
        {lines.map(({ text, step, row }, n) => {
          const isLast = n === lines.length - 1
          const Line = isLast ? 'h2' : 'p'
          const owner = row.owner && row.events?.kind === 'offer' ? { ...row.owner, app: null } : row.owner
          return (
            <li
              key={row.id}
              ref={isEmbedded ? null : reveal}
              aria-current={isLast && isCurrent ? 'step' : undefined}
              aria-hidden={!isLast}
              style={colorVariables(row.isTrouble ? 'var(--trouble)' : colorOf(owner))}
            >
              <b aria-hidden>{step}</b>
              <Line>
                <Unbroken text={text} />
              </Line>
            </li>
          )
        })}
      </ol>
    </div>
  )
}
