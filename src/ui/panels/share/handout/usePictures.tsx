/** The pictures of a lesson's parts, each in the part's own view. They are drawn one after the other off the screen. */
import type { Lesson } from '#model/lesson/document.ts'
import { TraceStore } from '#model/trace/store.ts'
import { OffscreenRuns } from '#store/simulator/offscreenRuns.ts'
import { useEffect, useState } from 'react'
import { OffscreenRenderer } from '../../../pictures/OffscreenRenderer.tsx'
import type { Picture } from '../../../pictures/picture.ts'
import type { Shot } from '../../../pictures/shot.ts'
import { useApp } from '../../../widgets/context.ts'
import { simulateLessonForPrint, pictureSpecOfPart } from './partShots.ts'
import { unpackPicture } from './storedPicture.ts'

const MAX_RECORDS = 200_000
const EMPTY_TRACE = new TraceStore()

interface Prepared {
  readonly trace: TraceStore | undefined
  /** By part: its stored picture, a description of the picture to draw (`Shot`), or nothing. */
  readonly sources: readonly (Picture | Shot | null)[]
}

const needsDrawing = (source: Picture | Shot | null): source is Shot => source !== null && 'trace' in source

function usePrepared(lesson: Lesson): Prepared | null {
  const { makeWorker, store } = useApp()
  const [prepared, setPrepared] = useState<Prepared | null>(null)
  useEffect(() => {
    const runs = new OffscreenRuns(makeWorker)
    const session = store.getState()
    let isWanted = true
    const prepare = async (): Promise<void> => {
      const played = await simulateLessonForPrint(lesson, session, (document) => runs.run(document, MAX_RECORDS))
      runs.stop()
      const stored = await Promise.all(lesson.parts.map(async ({ picture }) => picture && unpackPicture(picture)))
      const sources = stored.map(
        (picture, n) => picture ?? (played && pictureSpecOfPart(lesson, n, played, session.view.figure)),
      )
      if (isWanted) setPrepared({ trace: played?.trace, sources })
    }
    void prepare()
    return () => {
      isWanted = false
      runs.stop()
    }
  }, [lesson, makeWorker, store])
  return prepared
}

/** `lesson` must stay the same while the caller is mounted. */
export function usePictures(lesson: Lesson) {
  const prepared = usePrepared(lesson)
  const [drawn, setDrawn] = useState<readonly (Picture | null)[]>([])
  const remaining = prepared?.sources.slice(drawn.length) ?? []
  const shot = remaining.find(needsDrawing)
  const pictures = [...drawn]
  for (const source of remaining) {
    if (needsDrawing(source)) break
    pictures.push(source)
  }
  return {
    /** The lesson's run. Empty until it is simulated, and if that fails. */
    trace: prepared?.trace ?? EMPTY_TRACE,
    /** The finished pictures, by part. */
    pictures,
    isDone: prepared !== null && !shot,
    /** Draws the next picture. The caller must render it, or drawing stalls. */
    offscreenRenderer: shot ? (
      <OffscreenRenderer key={pictures.length} shot={shot} onDrawn={(picture) => setDrawn([...pictures, picture])} />
    ) : null,
  }
}
