/** Prints the table of commands for a terminal. */
import type { Command } from './command.ts'
import { COMMANDS } from './commands/index.ts'
import type { CliContext } from './io.ts'

/** Command that starts the program in a checkout. */
export const FROM_CHECKOUT = 'npm run -s mesoscope --'

export const SCENARIO_HELP =
  'SCENARIO is a file, the id of a built-in scenario, a link, a saved web page, or - (standard input). You can also pass app definitions or saved API responses, such as /state.'

/** Aligns `first` in a column. */
function columns(rows: readonly (readonly [first: string, second: string])[]): string[] {
  const width = Math.max(0, ...rows.map(([first]) => first.length))
  return rows.map(([first, second]) => `  ${first.padEnd(width)}  ${second}`)
}

export function helpText(context: CliContext): string {
  const program = context.program ?? FROM_CHECKOUT
  // `context.program` is set only in an installed package, which omits the commands that need the project's sources.
  const commands = [...COMMANDS].filter(([, command]) => context.program === undefined || !command.isForDevelopers)
  return [
    `${program} COMMAND`,
    '',
    ...columns(commands.map(([name, { purpose }]) => [name, purpose])),
    '',
    SCENARIO_HELP,
    ...columns([
      [`${program} COMMAND --help`, 'options and an example'],
      [`${program} FILE…`, 'opens the page with a scenario, with apps, or with a cluster'],
      [`${program} --version`, 'the version'],
    ]),
    '',
  ].join('\n')
}

export function optionUsage([name, { value }]: readonly [string, { readonly value?: string }]): string {
  return value === undefined ? `--${name}` : `--${name} ${value}`
}

/** Exit codes with their meanings. */
export function exitCodeTable({ fails }: Command): readonly (readonly [code: string, meaning: string])[] {
  return [['0', 'success'], ...(fails === undefined ? [] : [['1', fails] as const]), ['2', 'invalid input']]
}

export function commandHelp(name: string, command: Command, context: CliContext): string {
  const program = context.program ?? FROM_CHECKOUT
  const options = Object.entries(command.options)
  const usage = [program, name, command.values, ...(options.length > 0 ? ['[OPTIONS]'] : [])].filter(Boolean)
  return [
    usage.join(' '),
    '',
    `${name} ${command.purpose}.`,
    ...(command.values.includes('SCENARIO') ? [SCENARIO_HELP] : []),
    ...(options.length > 0 ? ['', 'Options'] : []),
    ...columns(options.map((option) => [optionUsage(option), option[1].about])),
    '',
    command.examples.length > 1 ? 'Examples' : 'Example',
    ...command.examples.flatMap(([words, about]) => [`  ${program} ${words}`, `      ${about}`]),
    '',
    'Exit codes',
    ...columns(exitCodeTable(command)),
    '',
  ].join('\n')
}
