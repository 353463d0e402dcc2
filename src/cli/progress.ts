/** Shows the progress of long work on standard error. At a terminal, one line is rewritten. */
import type { OnProgress } from '#base/progress.ts'

const FIRST_AFTER_MS = 1000
const EVERY_MS = 200
const LOG_EVERY_MS = 3000
/** The records from which a run is large. */
const MANY_RECORDS = 100_000
const ERASE_LINE = '\r\u001B[K'

export class Progress {
  private readonly started = Date.now()
  private shownAt = 0
  private readonly isShown = Boolean(process.stderr.isTTY) && process.env['CI'] !== 'true'
  private isLarge = false

  /** Rewrites the line, at most five times a second; quick work shows nothing. */
  show(text: () => string): void {
    if (!this.isShown && !this.isLarge) return
    const now = Date.now()
    if (now - this.started < FIRST_AFTER_MS || now - this.shownAt < (this.isShown ? EVERY_MS : LOG_EVERY_MS)) return
    this.shownAt = now
    process.stderr.write(this.isShown ? ERASE_LINE + text() : `${text()}\n`)
  }

  /** Like `explain` in a large cluster, a large run also reports to a file or a pipe, in a line every few seconds. */
  showSimulation(records: number, atMs: number, untilMs: number): void {
    this.isLarge = records >= MANY_RECORDS
    this.show(() => `simulating: ${Math.floor(atMs / 1000)} of ${Math.ceil(untilMs / 1000)} s`)
  }

  /** A callback that shows "reading the run: 40%". */
  phase(name: string): OnProgress {
    return (done, total) => this.show(() => `${name}: ${Math.floor((100 * done) / total)}%`)
  }

  /** Removes the line. Must be called before other output, and at the end. */
  clear(): void {
    if (this.isShown && this.shownAt > 0) process.stderr.write(ERASE_LINE)
    this.shownAt = 0
  }
}
