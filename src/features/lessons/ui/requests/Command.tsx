import type { LessonRequest } from '#model/lesson/document.ts'
import { isChangedBySharing } from '#store/links/lessonRequests.ts'
import type { ReactNode } from 'react'
import { commandOf } from './curl.ts'

/** A picture of the page leaves out a lesson's card that has a private command (`slide.ts`). */
export function Command({ request }: { readonly request: LessonRequest }): ReactNode {
  return <code data-private={isChangedBySharing(request) || undefined}>{commandOf(request)}</code>
}
