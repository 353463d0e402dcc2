/** Simulates a lesson in a worker when its handout opens, and draws the pictures of its steps in a hidden diagram. */
import type { Lesson } from '#model/lesson/document.ts'
import { readScenario } from '#model/scenario/parse.ts'
import type { Scenario } from '#model/scenario/types.ts'
import { lessonRun, type LessonRun } from '#store/learning/lessonRun.ts'
import { SideRuns } from '#store/simulator/sideRuns.ts'
import { useEffect, useMemo, useState } from 'react'
import { useApp } from '../../../widgets/context.ts'
import type { Picture } from '../../../pictures/picture.ts'
import type { Shot } from '../../../pictures/Drawer.tsx'

interface Played extends LessonRun {
  readonly scenario: Scenario
}

/** The simulated lesson; null while it is running, `failed` if the lesson could not be played. */
function usePlayed(lesson: Lesson): Played | 'failed' | null {
  const { makeWorker } = useApp()
  const [played, setPlayed] = useState<Played | 'failed' | null>(null)
  useEffect(() => {
    const runs = new SideRuns(makeWorker)
    let wanted = true
    void lessonRun(lesson, (document) => runs.run(document)).then((run) => {
      const read = run ? readScenario(run.document) : null
      if (wanted) setPlayed(run && read?.ok ? { ...run, scenario: read.value.scenario } : 'failed')
      runs.stop()
    })
    return () => {
      wanted = false
      runs.stop()
    }
  }, [lesson, makeWorker])
  return played
}

/** Moment and depth of each step's picture; null for steps before the run's first record. */
function shotsOf(lesson: Lesson, { places }: LessonRun): readonly (Shot | null)[] {
  let depth: Shot['depth'] = 1
  return lesson.parts.map((step, k) => {
    depth = step.view?.depth ?? depth
    const ordinal = places[k]?.stop?.ordinal ?? -1
    return ordinal < 0 ? null : { ordinal, depth }
  })
}

export interface Pictures {
  readonly failed: boolean
  /** Finished pictures, by step. */
  readonly pictures: readonly (Picture | null)[]
  readonly shots: readonly (Shot | null)[]
  readonly played: Played | null
  /** The picture to draw now; null if all are drawn or the run is not ready. */
  readonly now: Shot | null
  readonly done: boolean
  readonly drawn: (picture: Picture | null) => void
}

export function usePictures(lesson: Lesson): Pictures {
  const found = usePlayed(lesson)
  const failed = found === 'failed'
  const played = failed ? null : found
  const shots = useMemo(() => (played ? shotsOf(lesson, played) : []), [lesson, played])
  const [drawn, setDrawn] = useState<readonly (Picture | null)[]>([])
  // Steps without a picture are skipped.
  let next = drawn.length
  while (next < shots.length && shots[next] === null) next += 1
  const pictures = [...drawn, ...Array.from({ length: next - drawn.length }, () => null)]
  return {
    failed,
    pictures,
    shots,
    played,
    now: shots[next] ?? null,
    done: failed || (played !== null && next >= shots.length),
    drawn: (picture) => setDrawn([...pictures, picture]),
  }
}
