/** `app`: prints Marathon's answer to each document on an empty cluster; with `--check`, errors by line. */
import { textOfBytes } from '#model/import/bytes.ts'
import { DCOS_ROLE, DCOS_FEATURES } from '#model/import/dcos.ts'
import { readPasted } from '#model/import/files.ts'
import { answerPostApp, type ClusterView, EMPTY_CLUSTER } from '#model/marathon/answer.ts'
import type { Args } from '../args.ts'
import type { Command } from '../command.ts'
import { CliError, printNote } from '../cliError.ts'
import { print, readBytes, encodingErrorText, type CliContext } from '../io.ts'
import { printRepeatedKeys, syntaxHints } from '../scenarioFromFiles.ts'
import { checkApps } from '../checkApps.ts'

/** The cluster with the settings that the options choose. */
function clusterFor({ flags, options }: Args): ClusterView {
  const dcos = flags.has('dcos')
  const features = options.get('features')?.split(',') ?? (dcos ? DCOS_FEATURES : [])
  const defaultRole = options.get('role') ?? (dcos ? DCOS_ROLE : '*')
  return { ...EMPTY_CLUSTER, defaultRole, features: new Set(features.map((name) => name.trim())) }
}

async function answerApps(args: Args, context: CliContext): Promise<number> {
  if (args.values.length === 0) throw new CliError('FILE: it is missing')
  const cluster = clusterFor(args)
  if (args.flags.has('check')) return checkApps(args, cluster, context)
  const files = args.values.map((file) => ({ file, text: textOfBytes(readBytes(context, file)) }))
  const refused = files.flatMap(({ file, text }) => (text.ok ? [] : [`${file}: ${encodingErrorText(text.error)}`]))
  if (refused.length > 0) throw new CliError(refused)
  for (const { file, text } of files) {
    if (!text.ok) continue
    // Converts YAML. Any other text is posted as it is.
    const documents = (await readPasted(file, text.value)).files
    printRepeatedKeys(documents)
    for (const hint of documents.flatMap(syntaxHints)) printNote(hint)
    const json = documents[0]?.text ?? text.value
    const { status, body } = answerPostApp(json, cluster)
    await print(`${JSON.stringify({ file, status, body })}\n`)
  }
  return 0
}

export const APP: Command = {
  purpose: 'prints Marathon’s response to each app document, as if it were posted to an empty cluster',
  values: 'FILE…',
  options: {
    check: { about: 'one line per error, with its correction; also reads pods, groups, lists and folders' },
    dcos: { about: 'answer like the Marathon of a DC/OS cluster' },
    role: { value: 'R', about: 'the role of this Marathon; default: *, with --dcos slave_public' },
    features: { value: 'F,…', about: 'its enabled features, such as gpu_resources,secrets' },
  },
  examples: [
    ['app web.json', 'one JSON line: 201 with the app and its defaults, or Marathon’s error'],
    ['app --check --dcos apps/', 'every error in a folder of apps, for a pull request'],
  ],
  fails: 'with --check, when an app is refused or a file cannot be read',
  run: answerApps,
}
