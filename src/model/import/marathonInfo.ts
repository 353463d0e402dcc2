/** Gives an imported Marathon the role, the flags and the release's bugs from its saved `/v2/info`. */
import { unique } from '#base/collections.ts'
import { asTexts, type Fields, sameJson } from '#base/json.ts'
import { INFO_FLAGS } from '../marathon/infoFlags.ts'
import type { JsonDocument, MarathonDocument, ScenarioDocument } from '../scenario/document.ts'
import { MARATHON_FLAGS } from '../scenario/framework.ts'
import { read } from '../scenario/read.ts'
import type { ParseIssue } from '../scenario/types.ts'
import { objectAt, numberOf, textAt } from './dump/values.ts'
import { ADDED_MARATHON_ID, responsesOfKind } from './masterResponses.ts'
import type { Notes } from './note.ts'
import type { RecognisedFile } from './recognise.ts'

/** The only release whose bugs the simulator has. */
const RELEASE_WITH_BUGS = /^v?1\.11(?!\d)/

/** Framework ids decide which Marathon a response is from. If either side has none, there must be only one Marathon. */
function isInfoOf(info: JsonDocument, { frameworkId }: MarathonDocument, isOnlyMarathon: boolean): boolean {
  const idInInfo = textAt(info, 'frameworkId')
  const hasBothIds = idInInfo !== '' && Boolean(frameworkId) && frameworkId !== ADDED_MARATHON_ID
  return hasBothIds ? idInInfo === frameworkId : isOnlyMarathon
}

/** The flags that a document stands for, with their defaults. Null if it is invalid. */
function readFlags(flags: Fields): Fields | null {
  const issues: ParseIssue[] = []
  const all = read(MARATHON_FLAGS, flags, '', issues)
  return issues.length === 0 && all.localPortMin <= all.localPortMax ? all : null
}

/** Sets the flags in which the response differs from the Marathon. Invalid values get a note. */
function withFlags(marathon: MarathonDocument, config: Fields, notes: Notes): MarathonDocument {
  const given: Record<string, unknown> = {}
  for (const [name, flag] of Object.entries(INFO_FLAGS))
    given[flag] = flag === 'mesosUser' ? config[name] : (numberOf(config[name]) ?? config[name])
  const current = readFlags({ ...marathon.flags })
  // The apps of a dump keep the features with which they were accepted.
  if ((marathon.apps?.length || marathon.pods) && given['enableFeatures'])
    given['enableFeatures'] = unique([current, given].flatMap((flags) => asTexts(flags?.['enableFeatures'])))
  const changed = Object.entries(INFO_FLAGS).filter(
    ([, flag]) => !sameJson(given[flag] ?? current?.[flag], current?.[flag]),
  )
  const accepted = changed.filter(([name, flag]) => {
    // The limits of the service ports are valid only together.
    const ports = flag.startsWith('localPort') && {
      localPortMin: given['localPortMin'],
      localPortMax: given['localPortMax'],
    }
    const isValid = readFlags({ ...ports, [flag]: given[flag] }) !== null
    if (!isValid) notes.add('invalidFlags', name)
    return isValid
  })
  if (accepted.length === 0) return marathon
  return {
    ...marathon,
    flags: { ...marathon.flags, ...Object.fromEntries(accepted.map(([, flag]) => [flag, given[flag]])) },
  }
}

/** The role of a Marathon that no response of the master lists. */
export function roleInInfo(files: readonly RecognisedFile[]): string | undefined {
  const role = textAt(objectAt(responsesOfKind(files, 'info').at(-1), 'marathon_config'), 'mesos_role')
  return role !== '' && readFlags({ mesosRole: role }) ? role : undefined
}

export function withMarathonInfo(
  document: ScenarioDocument,
  files: readonly RecognisedFile[],
  notes: Notes,
): ScenarioDocument {
  const infos = responsesOfKind(files, 'info')
  const isOnlyMarathon = document.frameworks.filter(({ kind }) => kind === 'marathon').length === 1
  const frameworks = document.frameworks.map((framework) => {
    if (framework.kind !== 'marathon') return framework
    const info = infos.findLast((one) => isInfoOf(one, framework, isOnlyMarathon))
    if (!info) return framework
    const role = framework.frameworkId ? undefined : roleInInfo(files)
    const configured = { ...withFlags(framework, objectAt(info, 'marathon_config'), notes), ...(role && { role }) }
    const version = textAt(info, 'version')
    if (!RELEASE_WITH_BUGS.test(version)) return configured
    notes.add('releaseBugs', `${framework.id} (${version})`)
    return { ...configured, asImplemented: true }
  })
  return { ...document, frameworks }
}
