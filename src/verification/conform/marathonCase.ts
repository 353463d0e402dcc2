/**
 * Runs folders of Marathon app documents with their expected answers in `_expect.json`: values of the app for valid
 * documents, Marathon's error for invalid ones.
 */
import { isPlainObject, parseOrUndefined, sameJson, type Fields, asText, fieldOf } from '#base/json.ts'
import { type ClusterView, EMPTY_CLUSTER, answerPostApp } from '#model/marathon/answer.ts'
import type { ErrorDetail } from '#model/marathon/errors.ts'
import type { App } from '#model/marathon/shape.ts'
import { hostPorts } from '#model/marathon/task.ts'
import { appJson } from '#model/marathon/write.ts'

export interface CaseResult {
  readonly name: string
  /** The first difference, or null if the case passed. */
  readonly difference: string | null
}

export const EXPECT_FILE = '_expect.json'

/**
 * One result per case, in the order of `_expect.json`, named by the document's file without `.json`. A folder with
 * invalid expectations is one failed case, named after the file.
 * @param files name → text of the folder's files
 */
export function runMarathonFolder(files: Readonly<Record<string, string>>): readonly CaseResult[] {
  const textOf = (file: string) => asText(fieldOf(files, file))
  const invalid = (difference: string) => [{ name: EXPECT_FILE, difference }]
  const expectText = textOf(EXPECT_FILE)
  if (expectText === undefined) return invalid(`there is no ${EXPECT_FILE}`)
  const expectations = parseOrUndefined(expectText)
  if (expectations === undefined) return invalid('is not JSON')
  const cases = fieldOf(expectations, 'cases')
  if (!Array.isArray(cases)) return invalid('has no list of cases')
  const cluster = clusterAssuming(fieldOf(expectations, 'assumes'))
  return cases.map((testCase: unknown, index) => {
    if (!isPlainObject(testCase) || typeof testCase['file'] !== 'string') {
      return { name: `${EXPECT_FILE}(${index})`, difference: 'a case needs a file' }
    }
    const file = testCase['file']
    const text = textOf(file)
    const difference = text === undefined ? `there is no ${file}` : runCase(testCase, text, cluster)
    return { name: file.replace(/\.json$/, ''), difference }
  })
}

/** Cluster with the flags in `assumes`, and defaults for the others. */
function clusterAssuming(assumes: unknown): ClusterView {
  const { mesosRole, features, defaultNetworkName: network } = isPlainObject(assumes) ? assumes : {}
  return {
    ...EMPTY_CLUSTER,
    ...(typeof mesosRole === 'string' ? { defaultRole: mesosRole } : {}),
    ...(Array.isArray(features) ? { features: new Set(features.map(String)) } : {}),
    ...(typeof network === 'string' ? { defaultNetworkName: network } : {}),
  }
}

function runCase(expected: Fields, text: string, cluster: ClusterView): string | null {
  const { status, body, app } = answerPostApp(text, cluster)
  if (isPlainObject(expected['expect'])) {
    return app === null ? `was refused: ${status} ${JSON.stringify(body)}` : appDifference(expected['expect'], app)
  }
  if (typeof expected['httpStatus'] !== 'number') return 'neither expect nor httpStatus is given'
  if (status !== expected['httpStatus']) return `status ${status}, expected ${expected['httpStatus']}`
  return isPlainObject(body) ? errorDifference(expected, body) : 'the answer has no body'
}

/**
 * Difference between the app and the expectations. `hostPorts` and `backoff` are special keys; all others are
 * members of the app as Marathon prints it.
 */
function appDifference(expect: Fields, app: App): string | null {
  const { backoffSeconds, backoffFactor, maxLaunchDelaySeconds } = app
  const actual: Fields = {
    ...appJson(app),
    hostPorts: hostPorts(app),
    backoff: { backoffSeconds, backoffFactor, maxLaunchDelaySeconds },
  }
  for (const [key, value] of Object.entries(expect)) {
    if (!sameJson(actual[key], value))
      return `${key}: ${JSON.stringify(actual[key])}, expected ${JSON.stringify(value)}`
  }
  return null
}

type TextMatcher = (actual: string, wanted: string) => boolean

const TEXT_MATCHERS: Readonly<Record<string, TextMatcher>> = {
  exact: (actual, wanted) => actual === wanted,
  prefix: (actual, wanted) => actual.startsWith(wanted),
  suffix: (actual, wanted) => actual.endsWith(wanted),
}

function errorDifference(expected: Fields, body: Fields): string | null {
  const matcherName = asText(expected['errorMatch']) ?? 'exact'
  const match = Object.hasOwn(TEXT_MATCHERS, matcherName) ? TEXT_MATCHERS[matcherName] : undefined
  if (match === undefined) return `errorMatch ${matcherName} is not known`
  const { message, details } = body
  if (message !== expected['message'])
    return `message ${JSON.stringify(message)}, expected ${JSON.stringify(expected['message'])}`
  const wanted = expected['details']
  if (wanted === undefined || wanted === null) return null
  if (areDetails(wanted) && areDetails(details)) return detailsDifference(details, wanted, match)
  const isSameText = typeof wanted === 'string' && typeof details === 'string' && match(details, wanted)
  return isSameText ? null : `details ${JSON.stringify(details)}, expected ${JSON.stringify(wanted)}`
}

function areDetails(value: unknown): value is readonly ErrorDetail[] {
  return (
    Array.isArray(value) &&
    value.every((each) => isPlainObject(each) && typeof each['path'] === 'string' && Array.isArray(each['errors']))
  )
}

/** Difference between the expected errors and the actual ones, regardless of order. */
function detailsDifference(
  actual: readonly ErrorDetail[],
  wanted: readonly ErrorDetail[],
  match: TextMatcher,
): string | null {
  for (const { path, errors } of wanted) {
    const found = actual.find((each) => each.path === path)
    if (found === undefined) return `no error at ${path}; there are ${JSON.stringify(actual)}`
    const missing = errors.find((error) => !found.errors.some((each) => match(each, error)))
    if (missing !== undefined) return `${path}: ${JSON.stringify(found.errors)}, expected ${JSON.stringify(missing)}`
    const extra = found.errors.find((each) => !errors.some((error) => match(each, error)))
    if (extra !== undefined) return `${path}: did not expect ${JSON.stringify(extra)}`
  }
  const extra = actual.find(({ path }) => !wanted.some((each) => each.path === path))
  return extra === undefined ? null : `did not expect errors at ${extra.path}: ${JSON.stringify(extra.errors)}`
}
