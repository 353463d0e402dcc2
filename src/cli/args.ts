/** Reads a command's arguments: values in order, `--name value` and `--name=value` options, flags, and `--`. */
import { parseArgs } from 'node:util'
import { MAX_MS } from '#model/scenario/shape.ts'
import type { Command } from './command.ts'
import { CliError } from './cliError.ts'
import { type CliContext, isFile } from './io.ts'

export interface Args {
  readonly values: readonly string[]
  readonly options: ReadonlyMap<string, string>
  readonly flags: ReadonlySet<string>
}

export function readArgs(words: readonly string[], known: Command['options']): Args {
  const values: string[] = []
  const options = new Map<string, string>()
  const flags = new Set<string>()
  const types = Object.entries(known).map(
    ([name, { value }]) => [name, { type: value === undefined ? 'boolean' : 'string' }] as const,
  )
  // No command has short options, so `-app.json` is a value: mask it, or the parser would split it into letters.
  const args = words.map((word) => (word.startsWith('--') ? word : 'value'))
  // Not strict: an option's value may begin with dashes, and the error messages are ours.
  const { tokens } = parseArgs({ args, options: Object.fromEntries(types), strict: false, tokens: true })
  for (const token of tokens) {
    if (token.kind === 'positional') values.push(words[token.index] as string)
    if (token.kind !== 'option') continue
    const { name } = token
    // The value of `--name value` may be masked, so read it from the original words.
    const value = token.inlineValue === false ? words[token.index + 1] : token.value
    const option = Object.hasOwn(known, name) ? known[name] : undefined
    if (!option) throw new CliError(`--${name}: there is no such option`)
    if (option.value === undefined) {
      if (value !== undefined) throw new CliError(`--${name}: this option takes no value`)
      flags.add(name)
    } else if (value === undefined) throw new CliError(`--${name}: a value is missing`)
    else options.set(name, value)
  }
  return { values, options, flags }
}

/** A whole number of at least `low`, or the default. */
export function integerOption<T extends number | null>(
  args: Args,
  name: string,
  low: number,
  otherwise: T,
): number | T {
  const text = args.options.get(name)
  if (text === undefined) return otherwise
  const value = Number(text)
  if (!/^\d+$/.test(text) || value < low) throw new CliError(`--${name}: '${text}' is not a whole number from ${low}`)
  return value
}

/** Converts an option in decimal seconds to whole virtual ms. */
export function secondsOption(args: Args, name: string): number | null {
  const text = args.options.get(name)
  if (text === undefined) return null
  if (!/^\d+(\.\d+)?(e[+-]?\d+)?$/i.test(text)) throw new CliError(`--${name}: '${text}' is not a number of seconds`)
  const ms = Math.round(Number(text) * 1000)
  if (ms > MAX_MS) throw new CliError(`--${name}: '${text}' is above the limit of ${MAX_MS / 1000} seconds`)
  return ms
}

export function choiceOption<T extends string>(args: Args, name: string, choices: readonly T[], otherwise: T): T {
  const text = args.options.get(name)
  if (text === undefined) return otherwise
  const found = choices.find((choice) => choice === text)
  if (found === undefined) throw new CliError(`--${name}: '${text}' is none of ${choices.join(', ')}`)
  return found
}

export function onlyPositional(args: Args, what: string, context: CliContext): string {
  const [value, extra] = args.values
  if (value === undefined) throw new CliError(`${what}: it is missing`)
  if (extra === undefined) return value
  const hint = isFile(context, extra) ? '; to read several files, put them in one folder and name it' : ''
  throw new CliError(`${extra}: one word too many${hint}`)
}

/** Refuses values, for commands that have only options. */
export function rejectPositionals({ values: [word] }: Args): void {
  if (word !== undefined) throw new CliError(`${word}: one word too many`)
}
