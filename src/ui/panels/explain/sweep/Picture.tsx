/** Thumbnails of the runs that a search over seeds has found (hits): the last diagram rows before the match. */
import type { TraceMoment } from '#derive/trace/moment.ts'
import { DEFAULT_VIEW, type ViewOptions } from '#derive/view.ts'
import { readScenario } from '#model/scenario/parse.ts'
import type { HitFound } from '#model/sweep/answers.ts'
import { OffscreenRuns } from '#store/simulator/offscreenRuns.ts'
import { type ReactNode, useEffect, useRef, useState } from 'react'
import { useStore } from 'zustand'
import { Diagram } from '../../../diagram/Diagram.tsx'
import { useApp } from '../../../widgets/context.ts'
import styles from './sweep.module.css'
import { searchStore, type ShownRun } from './sweepSearch.ts'

const VIEW: ViewOptions = { ...DEFAULT_VIEW, figure: 'sequence', depth: 1, follow: { kind: 'all' } }
const SIZE = { width: 380, maxRows: 4 }

/** Decorative: the adjacent text has the same content. */
export function Picture({ moment }: { readonly moment: TraceMoment | undefined }): ReactNode {
  return (
    <div className={styles.thumbnail} aria-hidden="true" inert>
      {moment ? <Diagram {...moment} view={VIEW} image={SIZE} /> : null}
    </div>
  )
}

/** Number of thumbnails; later entries of the list have none. */
const MAX_THUMBNAILS = 12

/** The moments of the listed runs, simulated one after the other in a separate worker. A new search starts over. */
export function useThumbnails(shown: readonly ShownRun[]): ReadonlyMap<HitFound, TraceMoment> {
  const { makeWorker } = useApp()
  const search = useStore(searchStore, ({ sweep }) => sweep)
  const [moments, setMoments] = useState<ReadonlyMap<HitFound, TraceMoment>>(new Map())
  const runs = useRef<OffscreenRuns | null>(null)
  const startedHits = useRef(new Set<HitFound>())
  const queue = useRef<Promise<void>>(Promise.resolve())
  useEffect(
    () => () => {
      runs.current?.stop()
      runs.current = null
      startedHits.current.clear()
      queue.current = Promise.resolve()
      setMoments(new Map())
    },
    [search],
  )
  useEffect(() => {
    const simulate = async ({ document, hit }: ShownRun): Promise<void> => {
      const read = readScenario(document)
      const trace = await runs.current?.run(document)
      if (!trace || !read.ok) return
      const ordinal = Math.min(hit.position.ordinal, trace.count - 1)
      setMoments((before) =>
        new Map(before).set(hit, { trace, scenario: read.value.scenario, ordinal, at: hit.position.at }),
      )
    }
    const free = Math.max(0, MAX_THUMBNAILS - startedHits.current.size)
    for (const one of shown.filter(({ hit }) => !startedHits.current.has(hit)).slice(0, free)) {
      startedHits.current.add(one.hit)
      runs.current ??= new OffscreenRuns(makeWorker)
      queue.current = queue.current.then(() => simulate(one))
    }
  })
  return moments
}
