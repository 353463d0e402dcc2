/**
 * Pure functions that edit a draft lesson. A lesson is a list of parts (pages). A part may omit its `moment` (where the
 * run pauses) and its `view` (diagram settings), and then inherits them from the part before it.
 */
import {
  type Lesson,
  type Part,
  type HasSubjects,
  type Question,
  type Subject,
  subjectsOf,
} from '#model/lesson/document.ts'
import type { Goal } from '#model/lesson/goal.ts'
import type { Bilingual, LessonText } from '#model/lesson/text.ts'

/** Defaults for required texts that were left blank. */
export const UNTITLED: Bilingual = { en: 'Untitled lesson', zh: '未命名课程' }
const DEFAULT_SOLUTION_TEXT: Bilingual = { en: 'One way to reach the goal.', zh: '达成目标的一种方法。' }

/** A change of some keys; `undefined` removes a key. */
export type Changes<T> = { readonly [K in keyof T]?: T[K] | undefined }

export function withChangedKeys<T extends object>(value: T, changes: Changes<T>): T {
  return Object.fromEntries(Object.entries({ ...value, ...changes }).filter(([, field]) => field !== undefined)) as T
}

/** A text is one string, which is replaced, or has two languages, of which only `lang` is replaced. */
export function withText(before: LessonText | undefined, lang: keyof Bilingual, text: string): LessonText {
  return typeof before === 'object' ? { ...before, [lang]: text } : text
}

/** The author's change of a part. The keys that it sets no longer count as generated. */
export function withPart(lesson: Lesson, index: number, changes: Changes<Part>): Lesson {
  const changed = (part: Part): Part => {
    const generated = part.generated?.filter((key) => !(key in changes))
    return withChangedKeys(part, { generated: generated?.length ? generated : undefined, ...changes })
  }
  return { ...lesson, parts: lesson.parts.map((part, i) => (i === index ? changed(part) : part)) }
}

/** Subjects are what a part points at. They replace a single `subject` that a file may have. */
export function partFieldsFor(subjects: readonly Subject[]): HasSubjects {
  return { subject: undefined, subjects: subjects.length > 0 ? subjects : undefined }
}

/** The parts with their inherited views and moments written out, so that reordering the parts changes neither. */
function explicitParts({ view: initialView, parts }: Lesson): readonly Part[] {
  let view = initialView
  let moment: Part['moment'] = { ordinal: -1 } // That of the previous part; at first, the start of the run.
  const explicit: Part[] = []
  for (const part of parts) {
    view = part.view ? { ...view, ...part.view } : view
    // Only a fixed record (`ordinal`) or time is copied. A copy of "2 s later" would add another 2 s.
    const isPreviousAbsolute: boolean = moment !== undefined && ('ordinal' in moment || 'atMs' in moment)
    moment = part.moment ?? (isPreviousAbsolute ? moment : undefined)
    explicit.push(withChangedKeys(part, { view, moment }))
  }
  return explicit
}

/**
 * Rearranges the parts. The keys that name a part by its number follow that part. They return to their defaults if it
 * is gone, or if a prediction would be judged before it is asked.
 */
function rearranged(lesson: Lesson, arrange: (parts: readonly Part[]) => readonly Part[]): Lesson {
  const before = explicitParts(lesson)
  const after = arrange(before)
  const renumbered = (number: number | undefined, lowest: number): number | undefined => {
    const part = number === undefined ? undefined : before[number - 1]
    const newNumber = part ? after.indexOf(part) + 1 : 0
    return newNumber >= lowest ? newNumber : undefined
  }
  const parts = after.map((part, index) => {
    const { question } = part
    if (question?.judgedAt === undefined) return part
    return { ...part, question: withChangedKeys(question, { judgedAt: renumbered(question.judgedAt, index + 2) }) }
  })
  const next = lesson.next && withChangedKeys(lesson.next, { part: renumbered(lesson.next.part, 1) })
  return withChangedKeys(lesson, { parts, next })
}

export function insertParts(lesson: Lesson, index: number, added: readonly Part[]): Lesson {
  return rearranged(lesson, (parts) => parts.toSpliced(index, 0, ...added))
}

export function removePart(lesson: Lesson, index: number): Lesson {
  return rearranged(lesson, (parts) => parts.toSpliced(index, 1))
}

export function movePart(lesson: Lesson, index: number, by: 1 | -1): Lesson {
  if (!lesson.parts[index] || !lesson.parts[index + by]) return lesson
  return rearranged(lesson, (parts) => parts.toSpliced(index, 1).toSpliced(index + by, 0, parts[index] as Part))
}

/**
 * Moves a part to the moment and view of `shown`, from which it also takes its generated keys. It loses its stored
 * picture, and the rows that it points at if they have not happened yet.
 */
export function withMomentAndView(lesson: Lesson, index: number, shown: Part): Lesson {
  const parts = explicitParts(lesson)
  const { moment, view, showsIncident, title, showsResult, subject, subjects } = shown
  const generated = parts[index]?.generated
  const ordinal = moment && 'ordinal' in moment ? moment.ordinal : Infinity
  const kept = subjectsOf(parts[index]).filter((one) => one.kind !== 'row' || (one.ordinal ?? -1) <= ordinal)
  return withPart({ ...lesson, parts }, index, {
    moment,
    view,
    showsIncident,
    generated,
    picture: undefined,
    ...(generated?.includes('title') && { title }),
    ...(generated?.includes('showsResult') && { showsResult }),
    ...(generated?.includes('subject') || kept.length === 0 ? { subject, subjects } : partFieldsFor(kept)),
  })
}

/** Undefined for a blank text; a blank translation is replaced by the other one. */
export function nonBlankText(text: LessonText | undefined): LessonText | undefined {
  if (typeof text !== 'object') return text?.trim() ? text : undefined
  const [hasEnglish, hasChinese] = [text.en.trim() !== '', text.zh.trim() !== '']
  if (hasEnglish) return hasChinese ? text : text.en
  return hasChinese ? text.zh : undefined
}

function questionWithoutBlanks(question: Question): Question {
  const answers = (question.answers ?? []).flatMap((answer) => {
    const text = nonBlankText(answer.text)
    return text ? [withChangedKeys(answer, { text, explanation: nonBlankText(answer.explanation) })] : []
  })
  return withChangedKeys(question, {
    text: nonBlankText(question.text) ?? '',
    answers: answers.length > 0 ? answers : undefined,
    explanation: nonBlankText(question.explanation),
  })
}

function goalWithoutBlanks(goal: Goal): Goal {
  const { solution } = goal
  const hints = (goal.hints ?? []).flatMap((hint) => nonBlankText(hint) ?? [])
  return withChangedKeys(goal, {
    hints: hints.length > 0 ? hints : undefined,
    cause: nonBlankText(goal.cause),
    solution: solution && { ...solution, text: nonBlankText(solution.text) ?? DEFAULT_SOLUTION_TEXT },
  })
}

function partWithoutBlanks(part: Part): Part {
  const callouts = (part.callouts ?? []).flatMap((callout) => {
    // A callout needs a title, so a text without one takes its place.
    const [title, text] = [callout.title, callout.text].map(nonBlankText).filter(Boolean)
    return title ? [withChangedKeys(callout, { title, text })] : []
  })
  return withChangedKeys(part, {
    button: nonBlankText(part.button),
    progress: nonBlankText(part.progress),
    callouts: callouts.length > 0 ? callouts : undefined,
    title: nonBlankText(part.title),
    text: nonBlankText(part.text),
    notes: nonBlankText(part.notes),
    question: part.question && questionWithoutBlanks(part.question),
    task: part.task && withChangedKeys(part.task, { hint: nonBlankText(part.task.hint) }),
    goal: part.goal && goalWithoutBlanks(part.goal),
  })
}

/** The draft without its blank optional fields, as it is played and shared. */
export function playableLesson(lesson: Lesson): Lesson {
  const takeaways = (lesson.takeaways ?? []).flatMap((text) => nonBlankText(text) ?? [])
  const choices = (lesson.next?.choices ?? []).flatMap((choice) => {
    const text = nonBlankText(choice.text)
    return text ? [{ ...choice, text }] : []
  })
  return withChangedKeys(lesson, {
    next: lesson.next && withChangedKeys(lesson.next, { choices: choices.length > 0 ? choices : undefined }),
    title: nonBlankText(lesson.title) ?? UNTITLED,
    subtitle: nonBlankText(lesson.subtitle),
    summary: nonBlankText(lesson.summary),
    parts: lesson.parts.map(partWithoutBlanks),
    takeaways: takeaways.length > 0 ? takeaways : undefined,
  })
}
