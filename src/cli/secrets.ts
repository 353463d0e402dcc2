/** Implements `--redact` for the commands that print a scenario. Without it, they warn about likely secrets. */
import { likelySecretsIn, redactForSharing } from '#content/scenarios/redaction.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import type { Replacement } from '#model/secrets/redact.ts'
import { abbreviateNames } from '#model/import/note.ts'
import type { Args } from './args.ts'
import type { CommandOption } from './command.ts'
import { printNote } from './cliError.ts'

export const REDACT: CommandOption = {
  about: 'replace every text that the run does not need, such as variables, credentials and commands',
}

const MAX_PLACES = 50
const MAX_NAMES = 10

function printPlaces(heading: string, places: readonly Replacement[]): void {
  if (places.length === 0) return
  printNote(heading)
  for (const { path, owner, name } of places.slice(0, MAX_PLACES)) {
    const about = [owner, path.endsWith(`/${name}`) ? '' : name].filter(Boolean).join(' ')
    printNote(`  ${path}${about === '' ? '' : ` (${about})`}`)
  }
  if (places.length > MAX_PLACES) printNote(`  and ${places.length - MAX_PLACES} more`)
}

/** Names the places of likely secrets on standard error, never their values. */
export function warnOfSecrets(document: ScenarioDocument, remedy: string): void {
  printPlaces(`warning: the output contains likely secrets; ${remedy}:`, likelySecretsIn(document))
}

/** The document to print. Standard error lists what was replaced and what remains, or else the likely secrets. */
export function documentToShare(document: ScenarioDocument, { flags }: Args): ScenarioDocument {
  if (!flags.has('redact')) {
    warnOfSecrets(document, '--redact replaces them')
    return document
  }
  const { replaced, remaining, document: redacted } = redactForSharing(document)
  printPlaces('note: replaced:', replaced)
  const { hosts, apps, images, uris } = remaining
  for (const [what, names] of Object.entries({ 'host names': hosts, 'app ids': apps, images, addresses: uris }))
    if (names.length > 0) printNote(`note: ${what} remain: ${abbreviateNames(names, MAX_NAMES)}`)
  return redacted
}
