import { escapeControls } from '#base/controls.ts'

/** Prints a line on standard error, which may contain the user's text. */
export function printNote(line: string): void {
  console.error(escapeControls(line))
}

/** An error that ends a command, with the lines for standard error and the exit code. */
export class CliError extends Error {
  readonly lines: readonly string[]
  readonly exit: number

  constructor(lines: readonly string[] | string, exit = 2) {
    const all = typeof lines === 'string' ? [lines] : lines
    super(all.join('\n'))
    this.lines = all
    this.exit = exit
  }
}
