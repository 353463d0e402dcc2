// Vitest's reporter for `npm test`: progress and failures, without a line for each file that passes.
import { DefaultReporter } from 'vitest/node'

const PROGRESS_LINES = 10

// oxlint-disable-next-line import/no-default-export -- Vitest loads a reporter's default export.
export default class ProgressReporter extends DefaultReporter {
  #total = 0
  #finished = 0

  onTestRunStart(files) {
    super.onTestRunStart(files)
    this.#total = files.length
  }

  printTestModule(file) {
    if (file.state() === 'failed') super.printTestModule(file)
    this.#finished += 1
    // In a terminal, the default reporter already shows live counts.
    if (!this.isTTY && this.#finished % Math.ceil(this.#total / PROGRESS_LINES) === 0)
      this.log(`${this.#finished} of ${this.#total} files`)
  }
}
