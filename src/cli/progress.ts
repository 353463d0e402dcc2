/** Shows the progress of long work at a terminal, in one line on standard error that is rewritten. */

const FIRST_AFTER_MS = 1000
const EVERY_MS = 200
const ERASE_LINE = '\r\u001B[K'

export class Progress {
  private readonly started = Date.now()
  private shownAt = 0
  private readonly isShown = Boolean(process.stderr.isTTY) && process.env['CI'] !== 'true'

  /** Rewrites the line, at most five times a second; quick work shows nothing. */
  show(text: () => string): void {
    if (!this.isShown) return
    const now = Date.now()
    if (now - this.started < FIRST_AFTER_MS || now - this.shownAt < EVERY_MS) return
    this.shownAt = now
    process.stderr.write(ERASE_LINE + text())
  }

  /** Removes the line. Must be called before other output, and at the end. */
  clear(): void {
    if (this.shownAt > 0) process.stderr.write(ERASE_LINE)
    this.shownAt = 0
  }
}
