/** The caption during Play: a list that grows by one sentence at each turn. */
import { isPlayingRows } from '#store/playback/moment.ts'
import type { Narration } from '#store/playback/narration.ts'
import type { ReactNode } from 'react'
import { useStore } from 'zustand'
import { colorVariables } from '../theme/fills.ts'
import { useApp, useOpenPanels, useSession } from '../widgets/context.ts'
import { useScreenSize } from '../widgets/media.ts'
import { Unbroken } from '../widgets/Unbroken.tsx'
import { useOwnerColor } from '../widgets/useOwnerColor.ts'
import styles from './narration.module.css'

/** Null unless Play is narrating. */
export function useNarration(): Narration | null {
  const narration = useStore(useApp().playback.status, (status) => status.narration)
  return useSession(isPlayingRows) ? narration : null
}

/** Scrolling at once would cost a layout of its own. */
function reveal(element: HTMLElement | null): void {
  if (element) requestAnimationFrame(() => element.scrollIntoView({ block: 'nearest' }))
}

export function NarrationList({ narration }: { readonly narration: Narration }): ReactNode {
  const { title, lines, isCurrent } = narration
  const { playback } = useApp()
  const colorOf = useOwnerColor()
  const isPresenting = useOpenPanels(({ presenting }) => presenting)
  const isEmbedded = useSession(({ embed }) => embed)
  const isSingle = useScreenSize() === 'phone' || isPresenting || isEmbedded
  const current = isCurrent ? lines.at(-1) : undefined
  const pauseAt = (ordinal: number): void => {
    playback.jumpToRecord(ordinal)
    playback.explainRowAtCursor()
  }
  return (
    <div className={styles.narration} data-narration={isSingle ? 'single' : 'list'}>
      <h2>
        <Unbroken text={title} />
      </h2>
      <ol>
        {(isSingle ? lines.filter((line) => line === current) : lines).map((line) => {
          const { text, step, row, ordinal } = line
          return (
            <li key={row.id} ref={isSingle ? null : reveal}>
              <button
                type="button"
                aria-current={line === current ? 'step' : undefined}
                style={colorVariables(row.isTrouble ? 'var(--trouble)' : colorOf(row.owner))}
                onClick={() => pauseAt(ordinal)}
              >
                <b>{step}</b>{' '}
                <span>
                  <Unbroken text={text.replaceAll(' × ', '\u00A0×\u00A0')} />
                </span>
              </button>
            </li>
          )
        })}
      </ol>
    </div>
  )
}
