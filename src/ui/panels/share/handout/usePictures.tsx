/** The pictures of a lesson's parts, each in the part's own view. They are drawn one after the other off the screen. */
import type { Lesson } from '#model/lesson/document.ts'
import { TraceStore } from '#model/trace/store.ts'
import { OffscreenRuns } from '#store/simulator/offscreenRuns.ts'
import { useEffect, useState } from 'react'
import { OffscreenRenderer } from '../../../pictures/OffscreenRenderer.tsx'
import type { Picture } from '../../../pictures/picture.ts'
import type { Shot } from '../../../pictures/shot.ts'
import { useApp } from '../../../widgets/context.ts'
import { type SimulatedLesson, simulateLessonForPrint, pictureSpecOfPart } from './partShots.ts'
import { unpackPicture } from './storedPicture.ts'

const MAX_RECORDS = 200_000
const EMPTY_TRACE = new TraceStore()

interface Prepared {
  readonly played: SimulatedLesson | null
  /** By part: its stored picture, what to draw, or nothing. */
  readonly sources: readonly (Picture | Shot | null)[]
}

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
      if (isWanted) setPrepared({ played, sources })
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
  // Stored and missing pictures need no drawing, so we take them as they are, up to the next `Shot`.
  const rest = prepared?.sources.slice(drawn.length) ?? []
  const next = rest.findIndex((source) => source !== null && 'trace' in source)
  const pictures = [...drawn, ...(rest.slice(0, next < 0 ? undefined : next) as readonly (Picture | null)[])]
  const shot = rest[next] as Shot | undefined
  return {
    /** The lesson's run. Empty until it is simulated, and if that fails. */
    trace: prepared?.played?.trace ?? EMPTY_TRACE,
    /** The finished pictures, by part. */
    pictures,
    isDone: prepared !== null && !shot,
    /** Draws the next picture. The caller must render it, or drawing stalls. */
    offscreenRenderer: shot ? (
      <OffscreenRenderer key={pictures.length} shot={shot} onDrawn={(picture) => setDrawn([...pictures, picture])} />
    ) : null,
  }
}
