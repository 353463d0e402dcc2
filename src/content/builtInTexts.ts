/** The English texts of all built-in documents. `npm run texts` lists them for translators. */
import { INCIDENTS } from '#features/lessons/content/gallery/index.ts'
import { INCIDENT_LESSONS } from '#features/lessons/content/gallery/lessons.ts'
import { loadLessons } from '#features/lessons/content/lessons/index.ts'
import { LOST_REPORT } from '#features/lessons/content/lessons/lost-report.ts'
import { CONCLUSIONS } from './scenarios/conclusions.ts'
import { BUILT_IN } from './scenarios/index.ts'

function textsIn(value: unknown): readonly string[] {
  if (typeof value !== 'object' || value === null) return []
  if ('en' in value && 'zh' in value && typeof value.en === 'string') return [value.en]
  return Object.values(value).flatMap(textsIn)
}

/** The texts, grouped by their heading in the translators' file. A text is listed once, at its first use. */
export const BUILT_IN_TEXTS = new Map<string, readonly string[]>()

function addGroup(heading: string, documents: unknown): void {
  const listed = new Set([...BUILT_IN_TEXTS.values()].flat())
  const newTexts = textsIn(documents).filter((text) => !listed.has(text))
  BUILT_IN_TEXTS.set(heading, [...new Set(newTexts)])
}

// This runs on import: `tools/texts.mjs` closes its module loader afterwards, and `loadLessons` needs that loader.
addGroup('Scenarios', [BUILT_IN, CONCLUSIONS])
for (const lesson of [...(await loadLessons()), LOST_REPORT])
  addGroup(`Lesson ${lesson.id ?? 'after the story'}`, lesson)
for (const lesson of INCIDENT_LESSONS) {
  const incident = INCIDENTS.find(({ id }) => id === lesson.id)
  addGroup(`Incident ${lesson.id}`, [lesson, incident?.title, incident?.story])
}
