/** Validates a lesson document. */
import { isPlainObject } from '#base/json.ts'
import { err, ok, type Result } from '#base/result.ts'
import { coded } from '../errors/coded.ts'
import { truncateIssues, newerVersionError, parseJson } from '../scenario/parse.ts'
import { type Issues, issueAt, read } from '../scenario/read.ts'
import type { ParseIssue } from '../scenario/types.ts'
import { checkLesson } from './checks.ts'
import type { LessonDocument } from './document.ts'
import { LESSON_LIMITS } from './limits.ts'
import { LESSON } from './shape.ts'
import { withAttributeObjects } from '../scenario/attributesFlag.ts'

/** The editor saves a condition even if its name is blank, or its number is missing or too large. */
function isUnfinishedCondition({ path, cause }: ParseIssue): boolean {
  const key = /^\/parts\/\d+\/goal\/conditions\/\d+\/(\w+)$/.exec(path)?.[1] ?? ''
  return ['count', 'byMs', 'fromMs'].includes(key) || (key !== '' && cause?.code === 'empty')
}

/**
 * Parses JSON text or a JSON value, and returns the lesson or its errors. Paths are JSON pointers. The id of a
 * built-in scenario is checked when the lesson is opened. A draft is only edited, so its goals may be unfinished.
 */
export function parseLesson(input: unknown, { isDraft = false } = {}): Result<LessonDocument, readonly ParseIssue[]> {
  const max = LESSON_LIMITS.megabytes
  if (typeof input === 'string' && input.length > max * 2 ** 20)
    return err([issueAt('/', coded('textTooLong', { max }))])
  const json = parseJson(input)
  if (!json.ok) return err([issueAt('/', json.error)])
  const { value } = json
  if (!isPlainObject(value) || value['kind'] !== 'lesson') return err([issueAt('/', coded('notLesson'))])
  const newer = newerVersionError(value['version'])
  if (newer) return err([issueAt('/version', newer)])
  const shapeIssues: Issues = []
  read(LESSON, value, '', shapeIssues)
  const issues = shapeIssues.filter((issue) => !(isDraft && isUnfinishedCondition(issue)))
  const scenario = withAttributeObjects(value['scenario'])
  const lesson = (scenario === value['scenario'] ? value : { ...value, scenario }) as unknown as LessonDocument
  if (issues.length === 0) checkLesson(lesson, issues)
  return issues.length === 0 ? ok(lesson) : err(truncateIssues(issues))
}
