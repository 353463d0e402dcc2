/**
 * An entry of the table of commands (`commands/index.ts`). Help, `--help` and docs/cli.md are generated from its
 * texts.
 */
import type { Args } from './args.ts'
import type { CliContext } from './io.ts'

export interface CommandOption {
  /** Name of the option's value; absent for a flag. */
  readonly value?: string
  readonly about: string
}

export interface Command {
  /** One sentence without a full stop. */
  readonly purpose: string
  /** Values after the command's name, such as `SCENARIO` or `FILE…`. */
  readonly values: string
  readonly options: Readonly<Record<string, CommandOption>>
  /** Examples that can be typed after the program's name, each with its result. */
  readonly examples: readonly (readonly [words: string, about: string])[]
  /** Condition for exit code 1. Every command returns 0 on success and 2 on bad input. */
  readonly fails?: string
  /** Whether the command needs the project's sources; an installed program omits it. */
  readonly isForDevelopers?: true
  /** Runs the command and returns the exit code. */
  readonly run: (args: Args, context: CliContext) => Promise<number>
}
