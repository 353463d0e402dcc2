/**
 * Creates a scenario from any supported files: scenarios unchanged, dumps as their cluster, apps in the DC/OS
 * cluster.
 */
import { IMPORT_TEXTS } from '#content/locales/features/import.ts'
import { wordsFor } from '#content/locales/words.ts'
import { gathered, type Gathered, type Named } from '#model/bring/gather.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { onOneLine, Problem } from './problem.ts'

const { t: say, maybe } = wordsFor('en', IMPORT_TEXTS)

/** Error text for a file that contains no scenario, app or cluster. */
function refusal({ name, found }: Named): string {
  switch (found.kind) {
    case 'foreign':
      return `${name}: ${say(`foreign.${found.what}`)}`
    case 'notJson':
      return `${name}: ${found.fault}`
    case 'run':
      return `${name}: this is a run; bring the scenario that it came from`
    default:
      return `${name}: neither an answer of Mesos or Marathon, nor an app, nor a scenario`
  }
}

function printNotes({ notes }: Gathered): void {
  for (const { key, params } of notes.all()) console.error(onOneLine(maybe(`note.${key}`, params, key)))
}

/** Creates the document; notes on omitted parts are printed to standard error. */
export function documentOf(files: readonly Named[]): ScenarioDocument {
  const scenario = files.map(({ found }) => found).find((found) => found.kind === 'scenario')
  if (scenario) {
    const others = files.filter(({ found }) => found !== scenario).map(({ name }) => name)
    if (others.length > 0) console.error(onOneLine(say('note.skipped', { names: others.join(', ') })))
    return scenario.value as unknown as ScenarioDocument
  }
  const all = gathered(files)
  if (!all) throw new Problem(files.length === 0 ? 'no file to read' : files.map(refusal))
  printNotes(all)
  return all.document
}
