/** Gets Marathon's replies to the requests of a printed lesson. */
import { stopOfPart } from '#features/lessons/store/authoring/editorRun.ts'
import type { LessonReply } from '#model/lesson/document.ts'
import type { App } from '#store/app.ts'
import type { simulateParts } from './partShots.ts'

/** By part, then by request. A part has none if its run failed, or never reaches it. */
export type PartReplies = readonly (readonly LessonReply[] | undefined)[]

/** Asks for one part at a time, because each open question takes a worker. */
export async function repliesOfParts(
  { workers }: App,
  { lesson, runs }: Awaited<ReturnType<typeof simulateParts>>,
  signal: AbortSignal,
): Promise<PartReplies> {
  const replies: (readonly LessonReply[] | undefined)[] = []
  for (const [part, { requests }] of lesson.parts.entries()) {
    const run = runs[part]
    const stop = run && stopOfPart(lesson, run.trace, part)
    if (!requests || !stop) continue
    const text = JSON.stringify(run.document)
    const reply = await workers.ask({ kind: 'replies', text, at: stop.at, requests }, { signal })
    if (reply.ok) replies[part] = reply.answer
  }
  return replies
}
