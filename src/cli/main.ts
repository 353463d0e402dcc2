/** Entry point of the CLI: runs the command, prints errors in a common form, and exits quietly on a closed pipe. */
import { readArgs } from './args.ts'
import type { Command } from './command.ts'
import { COMMANDS } from './commands/index.ts'
import { openPage } from './commands/serve.ts'
import { commandHelp, helpText } from './help.ts'
import { printNote, CliError } from './cliError.ts'
import { isScenario } from './scenario.ts'
import { print, type CliContext } from './io.ts'
import { versionIn } from './version.ts'

/** Whether a person uses the program at a terminal, not a pipe or a build. */
function isAtTerminal(): boolean {
  return Boolean(process.stdout.isTTY && process.stdin.isTTY) && process.env['CI'] !== 'true'
}

async function printAndSucceed(text: string): Promise<number> {
  await print(text)
  return 0
}

async function help([name]: readonly string[], context: CliContext): Promise<number> {
  if (name === undefined) return printAndSucceed(helpText(context))
  return printAndSucceed(commandHelp(name, commandNamed(name), context))
}

function commandNamed(name: string): Command {
  const command = COMMANDS.get(name)
  if (!command) throw new CliError(`${name}: there is no such command; \`help\` lists them`)
  return command
}

async function dispatch(words: readonly string[], context: CliContext): Promise<number> {
  const [name, ...rest] = words
  if (name === undefined) return isAtTerminal() ? openPage([], context) : help([], context)
  if (name === 'help' || name === '--help' || name === '-h') return help(rest, context)
  if (name === 'version' || name === '--version' || name === '-v') return printAndSucceed(`${versionIn(context)}\n`)
  if (!COMMANDS.has(name) && isScenario(words, context)) return openPage(words, context)
  const command = commandNamed(name)
  if (rest.includes('--help') || rest.includes('-h')) return help([name], context)
  if (rest.includes('--version')) return printAndSucceed(`${versionIn(context)}\n`)
  return command.run(readArgs(rest, command.options), context)
}

/** Prints an unexpected exception (a bug, not a user error) in one line; MESOSCOPE_DEBUG=1 adds the stack trace. */
function internalError(error: unknown): number {
  const message = error instanceof Error ? error.message : String(error)
  printNote(`mesoscope failed: ${message.split('\n')[0]?.slice(0, 300)}`)
  if (process.env['MESOSCOPE_DEBUG']) console.error(error)
  else console.error('MESOSCOPE_DEBUG=1 shows where.')
  return 1
}

export async function main(words: readonly string[], context: CliContext): Promise<number> {
  process.stdout.on('error', (error: NodeJS.ErrnoException) => {
    if (error.code === 'EPIPE') process.exit(0)
    throw error
  })
  try {
    return await dispatch(words, context)
  } catch (error) {
    if (!(error instanceof CliError)) return internalError(error)
    for (const line of error.lines) printNote(line)
    return error.exit
  }
}
