/**
 * Besides its apps, a tutorial quotes JSON that defines none: an empty response such as `{"apps": []}`, or the body of
 * a partial update such as `{"instances": 4}`. These fragments are skipped, and a note names them.
 */
import { asList } from '#base/json.ts'
import type { JsonDocument } from '../scenario/document.ts'
import { listDefinitions } from './members.ts'
import type { ReadFile } from './readText.ts'
import { hasAppsOrPods } from './recognise.ts'

export function isComplete(document: JsonDocument): boolean {
  return 'id' in document && ['cmd', 'args', 'container', 'containers'].some((key) => key in document)
}

function appsAndPodsIn({ found, text }: ReadFile) {
  return hasAppsOrPods(found) ? listDefinitions(JSON.parse(text)).filter(({ kind }) => kind !== 'group') : []
}

/** An incomplete app with an id of its own is no fragment: its errors are worth reporting. */
function isFragment(file: ReadFile, completeIds: ReadonlySet<string>): boolean {
  const { found, text } = file
  if (found.kind === 'notJson') return !/"(?:id|agents|slaves|procName)"/i.test(text)
  if (found.kind === 'cluster') return found.part === 'queue' && asList(found.value['queue']).length === 0
  if (!hasAppsOrPods(found)) return found.kind === 'unknown' || file.update !== undefined
  return appsAndPodsIn(file).every(
    ({ id, document }) => !isComplete(document) && (!('id' in document) || completeIds.has(id)),
  )
}

/** Skips nothing unless the post has a complete app or pod. */
export function withoutFragments(documents: readonly ReadFile[]): readonly ReadFile[] {
  const completeIds = new Set(
    documents.flatMap(appsAndPodsIn).flatMap(({ id, document }) => (isComplete(document) ? id : [])),
  )
  const fragments = new Set(documents.filter((file) => completeIds.size > 0 && isFragment(file, completeIds)))
  const fragmentLines = [...fragments].flatMap(({ post }) => post?.line ?? [])
  return documents
    .filter((file) => !fragments.has(file))
    .map((file, k) => (k === 0 ? { ...file, fragmentLines } : file))
}
