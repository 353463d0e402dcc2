/** Draws moments of a run one after the other in a hidden diagram, and returns their pictures when all are finished. */
import type { Scenario } from '#model/scenario/types.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { beatsIn } from '#store/playback/beats.ts'
import { type ReactNode, useMemo, useState } from 'react'
import { Drawer, type Shot } from '../../../pictures/Drawer.tsx'
import type { Picture } from '../../../pictures/picture.ts'

const STEPS = [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12] as const

/** Ordinals at which each of the twelve steps first arrives, as far as the run is simulated. */
export function stepRecords(trace: TraceStore): readonly number[] {
  const beats = beatsIn(trace)
  return STEPS.map((step) => beats.firstOf(step))
    .filter((ordinal) => ordinal >= 0)
    .toSorted((a, b) => a - b)
}

interface StepPicturesProps {
  readonly trace: TraceStore
  readonly scenario: Scenario
  /** Ordinals of the moments, one for each picture. */
  readonly records: readonly number[]
  /** Called with one picture for each record; null if it could not be drawn. */
  readonly onDone: (pictures: readonly (Picture | null)[]) => void
}

export function StepPictures({ trace, scenario, records, onDone }: StepPicturesProps): ReactNode {
  const [pictures, setPictures] = useState<readonly (Picture | null)[]>([])
  const ordinal = records[pictures.length]
  const shot = useMemo<Shot | null>(() => (ordinal === undefined ? null : { ordinal, depth: 1 }), [ordinal])
  const drawn = (picture: Picture | null): void => {
    const next = [...pictures, picture]
    setPictures(next)
    if (next.length === records.length) onDone(next)
  }
  return shot ? <Drawer key={ordinal} trace={trace} scenario={scenario} shot={shot} onDrawn={drawn} /> : null
}
