/** `import`: creates a scenario from a real cluster's API responses, from app definitions, or from a shared link. */
import type { Args } from '../args.ts'
import type { Command } from '../command.ts'
import { CliError } from '../cliError.ts'
import { loadScenarioFiles, loadScenarioArg, isLink, parseScenarioOrFail } from '../scenario.ts'
import { REDACT, redactAndReport, warnOfSecrets } from '../secrets.ts'
import { printWarnings } from '../warnings.ts'
import { print, type CliContext } from '../io.ts'

async function importFiles(args: Args, context: CliContext): Promise<number> {
  if (args.values.length === 0) throw new CliError('FILE: it is missing')
  const [first = '', ...more] = args.values
  const isOneLink = more.length === 0 && isLink(first)
  const { document } = await (isOneLink ? loadScenarioArg(first, context) : loadScenarioFiles(args.values, context))
  printWarnings(document, parseScenarioOrFail(document))
  const redacts = args.flags.has('redact')
  if (!redacts) warnOfSecrets(document)
  await print(`${JSON.stringify(redacts ? redactAndReport(document) : document, null, 1)}\n`)
  return 0
}

export const IMPORT: Command = {
  purpose: 'prints a scenario for the API responses of a real cluster, with its running tasks',
  values: 'FILE…',
  options: { redact: REDACT },
  examples: [
    ['import state.json > cluster.json', 'the response to GET /state of a Mesos master, from version 0.22 on'],
    ['import bundle.zip', 'a diagnostics bundle, a folder or several files are one cluster'],
  ],
  run: importFiles,
}
