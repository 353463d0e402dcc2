/** The thumbnails of the listed runs. */
import type { HitFound } from '#model/sweep/answers.ts'
import { SideRuns } from '#store/simulator/sideRuns.ts'
import { type ReactNode, useEffect, useRef, useState } from 'react'
import { useApp } from '../../../widgets/context.ts'
import styles from './picture.module.css'
import type { ShownRun } from './sweepSearch.ts'
import { HEIGHT, type Thumbnail, thumbnail, WIDTH } from './thumbnail.ts'

/** Decorative: the adjacent text has the same content. */
export function Picture({ picture }: { readonly picture: Thumbnail | undefined }): ReactNode {
  return (
    <svg className={styles.picture} viewBox={`0 0 ${WIDTH} ${HEIGHT}`} aria-hidden="true">
      {picture?.lanes.map((x) => (
        <line key={x} className={styles.lane} x1={x} x2={x} y1={4} y2={HEIGHT - 4} />
      ))}
      {picture?.strokes.map(({ x1, y1, x2, y2, isLost, isMoment }) => (
        <line
          key={y1}
          className={styles.stroke}
          data-lost={isLost || undefined}
          data-moment={isMoment || undefined}
          {...{ x1, y1, x2, y2 }}
        />
      ))}
    </svg>
  )
}

/** Number of thumbnails; later entries of the list have none. */
const MAX_THUMBNAILS = 12

/** Thumbnails of the listed runs, created one after the other in a separate worker. */
export function useThumbnails(shown: readonly ShownRun[]): ReadonlyMap<HitFound, Thumbnail> {
  const { makeWorker } = useApp()
  const [pictures, setPictures] = useState<ReadonlyMap<HitFound, Thumbnail>>(new Map())
  const runs = useRef<SideRuns | null>(null)
  const begun = useRef(new Set<HitFound>())
  const last = useRef<Promise<void>>(Promise.resolve())
  useEffect(
    () => () => {
      runs.current?.stop()
      runs.current = null
      begun.current.clear()
      last.current = Promise.resolve()
    },
    [],
  )
  useEffect(() => {
    const draw = async ({ document, hit }: ShownRun): Promise<void> => {
      const trace = await runs.current?.run(document)
      if (!trace) return
      const picture = thumbnail(trace, document, hit.position.ordinal)
      setPictures((before) => new Map(before).set(hit, picture))
    }
    const room = Math.max(0, MAX_THUMBNAILS - begun.current.size)
    for (const one of shown.filter(({ hit }) => !begun.current.has(hit)).slice(0, room)) {
      begun.current.add(one.hit)
      runs.current ??= new SideRuns(makeWorker)
      last.current = last.current.then(() => draw(one))
    }
  })
  return pictures
}
