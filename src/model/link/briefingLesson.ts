/** Converts the title, note and question of a share link to a lesson, so that the lesson player can show them. */
import type { Lesson, OrdinalMoment, Part } from '../lesson/document.ts'
import { LESSON_LIMITS } from '../lesson/limits.ts'
import type { ScenarioDocument } from '../scenario/document.ts'
import { type LinkBriefing, type LinkPosition, UNTIMED } from './types.ts'

/** Both types identify a trace record by its index (`ordinal`). A name too long for a valid lesson is dropped. */
export function momentOfPosition({ ordinal, at, name }: Omit<LinkPosition, 'checksum'>): OrdinalMoment {
  const nameField = name === '' || name.length > LESSON_LIMITS.title ? {} : { name }
  return at === UNTIMED ? { ordinal } : { ordinal, atMs: at, ...nameField }
}

/** Shows the note at the link's position, and the question at `until` (as a second part) or else with the note. */
export function briefingLesson(
  { title, note, question, until }: LinkBriefing,
  position: LinkPosition | null,
  scenario: ScenarioDocument,
): Lesson {
  const questionPart: Part = question === '' ? {} : { question: { text: question } }
  const first: Part = {
    moment: position ? momentOfPosition(position) : { ordinal: -1 }, // -1 is the start of the run.
    ...(note === '' ? {} : { text: note }),
  }
  return {
    version: 1,
    kind: 'lesson',
    title: title || { en: 'Note from this link', zh: '链接中的说明' },
    scenario,
    parts: until ? [first, { moment: momentOfPosition(until), ...questionPart }] : [{ ...first, ...questionPart }],
  }
}
