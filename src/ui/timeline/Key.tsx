/** The key: the patterns on the screen in the play bar, and all of them in a dialog. */
import { TIMELINE_TEXTS } from '#content/locales/features/timeline.ts'
import { type BarLook, MARK_LOOKS, type MarkLook } from '#derive/timeline/types.ts'
import { openDialog } from '#store/session/openPanels.ts'
import { timelineView } from '#store/session/timelineView.ts'
import { type ReactNode, useId, useRef } from 'react'
import { useStore } from 'zustand'
import { textWidth } from '../widgets/textWidth.ts'
import { Button } from '../widgets/Button.tsx'
import { useApp, useWords } from '../widgets/context.ts'
import { useSize } from '../widgets/useSize.ts'
import { patchesOf, SYMBOLS } from './draw.ts'
import { Patterns } from './Picture.tsx'
import picture from './picture.module.css'
import styles from './timeline.module.css'

export type KeyLook = BarLook | MarkLook | 'versions' | 'fold'

const SWATCH = { x: 0.5, y: 0.5, width: 23, height: 13 }
/** A swatch with the gaps before and after its text. */
const ENTRY_PX = 44

/** The looks whose bars have no label that explains them, by importance. */
const IN_PLAY_BAR = [
  'serving',
  'starting',
  'missing',
  'unhealthy',
  'failed',
  'stopped',
  'versions',
  'unconfirmed',
  'unreachable',
  'finished',
] as const

const isMark = (look: KeyLook): look is MarkLook => MARK_LOOKS.some((one) => one === look)

function patchesFor(look: Exclude<KeyLook, MarkLook>, patterns: string): ReturnType<typeof patchesOf> {
  if (look === 'fold') return [{ ...SWATCH, look }]
  if (look !== 'versions') return patchesOf(SWATCH, { look }, patterns)
  return [1, 2, 3].flatMap((version) =>
    patchesOf({ ...SWATCH, x: 8 * version - 8, width: 8 }, { look: 'serving', task: { version } }, patterns),
  )
}

export function Entry({ look }: { readonly look: KeyLook }): ReactNode {
  const { t } = useWords(TIMELINE_TEXTS)
  const patterns = useId()
  return (
    <li>
      <svg className={picture.picture} width="24" height="14" color="var(--owner-1)" aria-hidden="true" data-picture>
        <Patterns id={patterns} />
        {isMark(look) ? (
          <g data-layer="marks">
            <path d={SYMBOLS[look]} data-look={look} transform="translate(12,7)" />
          </g>
        ) : (
          patchesFor(look, patterns).map(({ look: part, ...rect }, k) => (
            <rect key={k} rx="2" data-look={part} {...rect} />
          ))
        )}
        {look === 'fold' ? <path d="M1,0l3,4l-3,4l3,4M20,0l3,4l-3,4l3,4" data-look="foldEdge" /> : null}
      </svg>
      {t(`look.${look}`)}
    </li>
  )
}

/** As many of the looks as fit into two lines. */
export function KeyLines({ looks, width }: { readonly looks: readonly string[]; readonly width: number }): ReactNode {
  const { t } = useWords(TIMELINE_TEXTS)
  const free = [width, width]
  const shown = IN_PLAY_BAR.filter((look) => {
    if (!looks.includes(look)) return false
    const px = ENTRY_PX + textWidth(t(`look.${look}`))
    if (px > (free[0] ?? 0)) free.shift()
    if (free[0] !== undefined) free[0] -= px
    return (free[0] ?? -1) >= 0
  })
  return (
    <ul className={styles.keyLines} aria-hidden="true" data-timeline-key>
      {shown.map((look) => (
        <Entry key={look} look={look} />
      ))}
    </ul>
  )
}

export function InlineKey(): ReactNode {
  const { panels } = useApp()
  const { t } = useWords()
  const looks = useStore(timelineView, (view) => view.looks)
  const room = useRef<HTMLDivElement>(null)
  const { width } = useSize(room)
  return (
    <>
      <Button look="bare" aria-label={t('timeline.key')} onClick={() => openDialog(panels, 'timelineKey')}>
        {t('timeline.keyShort')}
      </Button>
      <div ref={room} className={styles.keyRoom}>
        <KeyLines looks={looks.split(' ')} width={width} />
      </div>
    </>
  )
}
