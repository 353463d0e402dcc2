/** The keys of a link that carry a lesson: `l` (packed), or `lesson` (a built-in id), and `p` (the part, from 1). */
import { isPlainObject } from '#base/json.ts'
import { err, ok, type Result } from '#base/result.ts'
import type { Lesson } from '../lesson/document.ts'
import type { ScenarioDocument } from '../scenario/document.ts'
import type { Params } from './fragment.ts'
import { compactPatch, applyCompactPatch } from './operations.ts'
import { pack, linkProblem, unpack } from './pack.ts'
import type { Deflate, Inflate, LinkLesson, LinkLimits, LinkProblem } from './types.ts'

/** Stores the lesson's scenario as a patch against `base`, the link's own scenario. The patch is usually empty. */
function packedLesson(base: ScenarioDocument, { id: _id, kind: _kind, scenario, parts, ...rest }: Lesson): object {
  const changes = compactPatch(base, scenario)
  const withoutPictures = parts.map(({ picture: _picture, ...part }) => part)
  return { ...rest, parts: withoutPictures, ...(changes.length > 0 ? { scenario: changes } : {}) }
}

export async function lessonParams(
  base: ScenarioDocument,
  { source, part }: LinkLesson<Lesson>,
  deflate: Deflate,
  limits: LinkLimits,
): Promise<Result<Params, LinkProblem>> {
  const partParam = part > 0 ? { p: String(part + 1) } : {}
  if (typeof source === 'string') return ok({ lesson: source, ...partParam })
  const packed = await pack(packedLesson(base, source), deflate, limits)
  if (!packed.ok)
    return err(linkProblem('lessonTooLarge', '', 'this lesson is too large for a link; save it as a file'))
  return ok({ ...partParam, l: packed.value })
}

/** The lesson of a link, not yet validated; null if it has none. */
export async function readLesson(
  base: ScenarioDocument,
  { l, lesson, p = '' }: Params,
  inflate: Inflate,
  limits: LinkLimits,
): Promise<Result<LinkLesson<object>, LinkProblem> | null> {
  const part = /^[1-9]\d{0,2}$/.test(p) ? Number(p) - 1 : 0
  if (l === undefined) return lesson ? ok({ source: lesson.slice(0, 100), part }) : null
  const damaged = err(linkProblem('lessonDamaged', '', 'the lesson in this link is damaged or cut off'))
  const unpacked = await unpack(l, 'changes', inflate, limits)
  if (!unpacked.ok && unpacked.error.code === 'tooLarge')
    return err(linkProblem('lessonTooLarge', '', 'the lesson in this link exceeds 64 KiB packed or 2 MiB unpacked'))
  if (!unpacked.ok || !isPlainObject(unpacked.value)) return damaged
  // Without its id, a changed copy cannot pass for a built-in lesson.
  const { id: _id, scenario = [], ...rest } = unpacked.value
  const patched = applyCompactPatch(base, scenario)
  return patched.ok ? ok({ source: { ...rest, kind: 'lesson', scenario: patched.value }, part }) : damaged
}
