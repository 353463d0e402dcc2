/** The lesson on lost messages ends by offering the map of its run. */
import type { Lesson } from '#model/lesson/document.ts'
import { endLesson } from '#store/learning/lessonOpening.ts'
import type { ReactNode } from 'react'
import { useApp } from '../../../widgets/context.ts'
import { lazily } from '../../../widgets/lazily.tsx'

const MapOfFirstLaunch = lazily(async () => (await import('../../explain/loss/MapButton.tsx')).MapOfFirstLaunch)

export function LossMapOffer({ lesson, part }: { readonly lesson: Lesson; readonly part: number }): ReactNode {
  const app = useApp()
  const isOffered = lesson.id === 'two-acknowledgements' && part === lesson.parts.length - 1
  return isOffered ? <MapOfFirstLaunch beforeOpen={() => endLesson(app)} /> : null
}
