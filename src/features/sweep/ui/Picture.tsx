/** Thumbnails of the runs that a search over seeds has found (hits): the last diagram rows before the match. */
import type { TraceMoment } from '#facts/trace/moment.ts'
import { DEFAULT_VIEW, type ViewOptions } from '#facts/settings/view.ts'
import type { HitFound } from '#features/sweep/model/answers.ts'
import { readScenario } from '#model/scenario/parse.ts'
import { OffscreenRuns } from '#store/simulator/offscreenRuns.ts'
import { type ReactNode, useEffect, useRef, useState } from 'react'
import { useStore } from 'zustand'
import { Diagram } from '#ui/diagram/Diagram.tsx'
import { useApp } from '#ui/widgets/context.ts'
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

async function simulateHit(worker: OffscreenRuns, { document, hit: { position } }: ShownRun) {
  const parsed = readScenario(document)
  const trace = await worker.run(document)
  if (!trace || !parsed.ok) return null
  const ordinal = Math.min(position.ordinal, trace.count - 1)
  return { trace, scenario: parsed.value.scenario, ordinal, at: position.at }
}

/** For each hit, its trace and the position of the match. The hits are rerun one by one in a separate worker. */
export function useThumbnails(shown: readonly ShownRun[]): ReadonlyMap<HitFound, TraceMoment> {
  const { makeWorker } = useApp()
  const search = useStore(searchStore, ({ sweep }) => sweep)
  const [moments, setMoments] = useState<ReadonlyMap<HitFound, TraceMoment>>(new Map())
  const simulator = useRef<{ worker: OffscreenRuns; started: Set<HitFound>; queue: Promise<void> } | null>(null)
  // Only a cleanup: drops the worker and the thumbnails when the search changes.
  useEffect(
    () => () => {
      simulator.current?.worker.stop()
      simulator.current = null
      setMoments(new Map())
    },
    [search],
  )
  // After each render, appends the hits that are new to `queue`, a chain of promises.
  useEffect(() => {
    for (const run of shown) {
      simulator.current ??= { worker: new OffscreenRuns(makeWorker), started: new Set(), queue: Promise.resolve() }
      const { worker, started, queue } = simulator.current
      if (started.has(run.hit) || started.size >= MAX_THUMBNAILS) continue
      started.add(run.hit)
      simulator.current.queue = queue.then(async () => {
        const moment = await simulateHit(worker, run)
        if (moment) setMoments((before) => new Map(before).set(run.hit, moment))
      })
    }
  })
  return moments
}
