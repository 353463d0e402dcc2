/** Gives an imported Marathon the bugs of the release that its saved `/v2/info` names. */
import type { JsonDocument, MarathonDocument, ScenarioDocument } from '../scenario/document.ts'
import { textAt } from './dump/values.ts'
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

export function withReleaseBugs(
  document: ScenarioDocument,
  files: readonly RecognisedFile[],
  notes: Notes,
): ScenarioDocument {
  const infos = responsesOfKind(files, 'info')
  const isOnlyMarathon = document.frameworks.filter(({ kind }) => kind === 'marathon').length === 1
  const frameworks = document.frameworks.map((framework) => {
    if (framework.kind !== 'marathon') return framework
    const info = infos.findLast((one) => isInfoOf(one, framework, isOnlyMarathon))
    const version = info ? textAt(info, 'version') : ''
    if (!RELEASE_WITH_BUGS.test(version)) return framework
    notes.add('releaseBugs', `${framework.id} (${version})`)
    return { ...framework, asImplemented: true }
  })
  return { ...document, frameworks }
}
