/** Replaces possibly secret strings by `redacted-N`, in such a way that the redacted scenario simulates the same. */
import { getOrAdd } from '#base/collections.ts'
import { sameJson } from '#base/json.ts'
import { echoedWords, HEALTH_COMMAND, isShellCall, parseCommand, splitCommand } from '../process.ts'

const PLACEHOLDER = /redacted-(\d{1,9})/g
/** A placeholder may end in slashes and spaces, which make it as invalid as the value that it replaced. */
const WHOLE_PLACEHOLDER = /^redacted-\d{1,9}[/ ]*$/

export const hasPlaceholders = (text: string): boolean => text.search(PLACEHOLDER) >= 0
export const isPlaceholder = (text: string): boolean => WHOLE_PLACEHOLDER.test(text)

/** The command of a task whose real command an import does not know. It runs until it is killed. */
export const UNKNOWN_COMMAND = '# the command is not in the dump'

/** Numbers the placeholders of a text in the order in which they first appear. */
export function withRenumberedPlaceholders(text: string): string {
  const numbers = new Map<string, number>()
  return text.replace(PLACEHOLDER, (old) => `redacted-${getOrAdd(numbers, old, () => numbers.size + 1)}`)
}

/** Whether the simulator acts on a step of a command, such as `sleep 5` or `exit 1`. It ignores an `echo`'s words. */
function isSimulated(step: string): boolean {
  if (echoedWords(step)) return false
  const endsByItself = parseCommand(step).runMs !== null // An unknown command runs forever.
  return endsByItself || /^sleep\s+infinity$/.test(step)
}

/**
 * Equal values get the same placeholder and different values different ones: Marathon restarts an app whose
 * environment has changed, and a scheduler finds its reservations by their labels.
 */
export class Placeholders {
  readonly #numbers = new Map<string, number>()
  readonly #firstNumber: number
  readonly #publicValues: ReadonlySet<string>

  /** `text`: the whole document, which may contain placeholders already. `publicValues` are never replaced. */
  constructor(text: string, publicValues: ReadonlySet<string>) {
    this.#firstNumber = [...text.matchAll(PLACEHOLDER)].reduce((last, [, n]) => Math.max(last, Number(n)), 0) + 1
    this.#publicValues = publicValues
  }

  /** The values that were replaced. */
  get values(): readonly string[] {
    return [...this.#numbers.keys()]
  }

  /** Replaces an entire value. An existing placeholder stays. */
  replace(value: string): string {
    if (value === '' || isPlaceholder(value) || this.#publicValues.has(value)) return value
    const number = this.#numbers.get(value) ?? this.#firstNumber + this.#numbers.size
    this.#numbers.set(value, number)
    return `redacted-${number}`
  }

  /** Keeps the simulated steps of a command: `login -p x && sleep 5` becomes `redacted-1 && sleep 5`. */
  redactCommand(command: string): string {
    // Marathon refuses a command of one character; a placeholder would make it valid.
    if (command.length < 2) return command
    if (command === UNKNOWN_COMMAND || command === HEALTH_COMMAND) return command
    const stepsAndSeparators = splitCommand(command).map((part) => {
      if (part === ';' || part === '&&') return part
      const step = part.trim()
      if (isSimulated(step)) return part
      const secret = echoedWords(step) ?? step
      return part.replace(step, () => step.slice(0, -secret.length) + this.replace(secret))
    })
    return stepsAndSeparators.join('')
  }

  /** Redacts a program's argument list. The simulator reads it as a shell's script, or joined by spaces. */
  redactArguments(words: readonly string[]): readonly string[] {
    if (isShellCall(words)) return [...words.slice(0, 2), ...words.slice(2).map((word) => this.redactCommand(word))]
    const line = words.join(' ')
    const isFullySimulated = splitCommand(line).every((step) => isSimulated(step.trim()))
    if (isFullySimulated) return words
    // Redacting word by word keeps the shape of the list. But in `['exit', '1;', 'secret']` it would destroy the step
    // `exit 1`. Such a list becomes a single word instead: `['exit 1; redacted-1']`.
    const wordByWord = words.map((word) => this.redactCommand(word))
    const behavesTheSame = sameJson(parseCommand(wordByWord.join(' ')), parseCommand(line))
    return behavesTheSame ? wordByWord : [this.redactCommand(line)]
  }
}
