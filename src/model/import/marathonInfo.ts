/** Gives an imported Marathon the role, the flags and the release's bugs from its saved `/v2/info`. */
import { unique } from '#base/collections.ts'
import { asTexts, type Fields, sameJson } from '#base/json.ts'
import { INFO_FLAGS } from '../marathon/infoFlags.ts'
import type { JsonDocument, MarathonDocument, ScenarioDocument } from '../scenario/document.ts'
import { MARATHON_FLAGS } from '../scenario/framework.ts'
import { read } from '../scenario/read.ts'
import type { ParseIssue } from '../scenario/types.ts'
import { booleanAt, objectAt, numberOf, textAt } from './dump/values.ts'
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

/** The settings that have a scenario key. */
const FLAGS = { ...INFO_FLAGS, failover_timeout: 'failoverTimeoutMs' }

/** Numbers and booleans may be in quotes. */
function unquotedSetting(config: Fields, name: string): unknown {
  const number = numberOf(config[name])
  if (number === null) return booleanAt(config, name, config[name])
  return name === 'failover_timeout' ? number * 1000 : number
}

/** Sets the flags in which the response differs from the Marathon. The settings that it cannot use get a note. */
function withFlags(marathon: MarathonDocument, config: Fields, notes: Notes): MarathonDocument {
  const given: Record<string, unknown> = {}
  for (const [name, value] of Object.entries(config)) {
    const flag = Object.hasOwn(FLAGS, name) && FLAGS[name as keyof typeof FLAGS]
    if (flag) given[flag] = flag === 'mesosUser' ? value : unquotedSetting(config, name)
    else if (value !== null && name !== 'mesos_role') notes.add('unusedFlags', name)
  }
  const current = readFlags({ ...marathon.flags })
  // The apps of a dump keep the features with which they were accepted.
  if ((marathon.apps?.length || marathon.pods) && given['enableFeatures'])
    given['enableFeatures'] = unique([current, given].flatMap((flags) => asTexts(flags?.['enableFeatures'])))
  // The limits of the service ports are valid only together.
  const { localPortMin, localPortMax } = given
  let configured = marathon
  for (const [name, flag] of Object.entries(FLAGS)) {
    if (sameJson(given[flag] ?? current?.[flag], current?.[flag])) continue
    const setting = { [flag]: given[flag] }
    const isValid = readFlags(flag.startsWith('localPort') ? { localPortMin, localPortMax } : setting)
    if (isValid) configured = { ...configured, flags: { ...configured.flags, ...setting } }
    else notes.add('invalidFlags', name)
  }
  return configured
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
  const marathons = document.frameworks.filter((framework) => framework.kind === 'marathon')
  const isOnlyMarathon = marathons.length === 1
  const isUnmatched = (info: JsonDocument): boolean => !marathons.some((one) => isInfoOf(info, one, isOnlyMarathon))
  for (const file of files) if (responsesOfKind([file], 'info').some(isUnmatched)) notes.add('infoUnmatched', file.name)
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
