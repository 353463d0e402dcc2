/** The English texts of all built-in documents. `npm run texts` lists them for translators. */
import { INCIDENTS } from './gallery/index.ts'
import { INCIDENT_LESSONS } from './gallery/lessons.ts'
import { loadLessons } from './lessons/index.ts'
import { LOST_REPORT } from './lessons/lost-report.ts'
import { BUILT_IN } from './scenarios/index.ts'

function textsIn(value: unknown): readonly string[] {
  if (typeof value !== 'object' || value === null) return []
  if ('en' in value && 'zh' in value && typeof value.en === 'string') return [value.en]
  return Object.values(value).flatMap(textsIn)
}

/** The texts, grouped by their heading in the translators' file. A text is listed once, at its first use. */
async function builtInTexts(): Promise<ReadonlyMap<string, readonly string[]>> {
  const groups: readonly (readonly [string, unknown])[] = [
    ['Scenarios', BUILT_IN],
    ...[...(await loadLessons()), LOST_REPORT].map(
      (lesson) => [`Lesson ${lesson.id ?? 'after the story'}`, lesson] as const,
    ),
    ...INCIDENT_LESSONS.map((lesson) => {
      const incident = INCIDENTS.find(({ id }) => id === lesson.id)
      return [`Incident ${lesson.id}`, [lesson, incident?.title, incident?.story]] as const
    }),
  ]
  const listed = new Set<string>()
  const isNew = (text: string): boolean => !listed.has(text) && Boolean(listed.add(text))
  return new Map(groups.map(([heading, documents]) => [heading, textsIn(documents).filter(isNew)]))
}

/** Loaded with the module: the tool's loader closes before a later import. */
export const BUILT_IN_TEXTS = await builtInTexts()
