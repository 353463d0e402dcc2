/** Text on one line: line ends and other control characters, as names in a document can have, become escapes. */
export function onOneLine(text: string): string {
  return text.replace(/\p{Cc}/gu, (c) => `\\u${c.charCodeAt(0).toString(16).padStart(4, '0')}`)
}

/** Prints a line on standard error, which may contain the user's text. */
export function printNote(line: string): void {
  console.error(onOneLine(line))
}

/** An error that ends a command, with the lines for standard error and the exit code. */
export class Problem extends Error {
  readonly lines: readonly string[]
  readonly exit: number

  constructor(lines: readonly string[] | string, exit = 2) {
    const all = typeof lines === 'string' ? [lines] : lines
    super(all.join('\n'))
    this.lines = all
    this.exit = exit
  }
}
