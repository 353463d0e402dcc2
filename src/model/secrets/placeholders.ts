/** Replaces possibly secret strings by `redacted-N`, in such a way that the redacted scenario simulates the same. */
import { getOrAdd } from '#base/collections.ts'
import { sameJson } from '#base/json.ts'
import { isUri } from '../marathon/rulesDeprecated.ts'
import { echoedWords, HEALTH_COMMAND, isShellCall, parseCommand, splitCommand } from '../process.ts'

const PLACEHOLDER = /redacted-(\d{1,9})/g
/** A placeholder may end in slashes and spaces, which make it as invalid as the value that it replaced. */
const WHOLE_PLACEHOLDER = /^redacted-\d{1,9}[/ ]*$/
const SCHEME = /^[A-Za-z][\w+.:-]{0,40}:\/\//
const IPV6_ADDRESS = /\[[^[]*\]/
const COLON_WITHOUT_PORT = /:(?!\d+$)/
/** A query, a fragment, a parameter such as `;jsessionid=1`, or a further word. */
const AFTER_FILE_NAME = /(?<=[?#;\s]).+/s
/** What lies between the first and the last slash of the path. */
const DIRECTORIES = /(?<=^[^/?#;\s]*\/)[^?#;\s]+(?=\/)/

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
 * The user and password at the start of an address without its scheme, or '':
 *
 *     ann:secret@host/a?b@c   ann:secret
 *     ann:se/cret@host/a      ann:se/cret, although an unescaped `/`, `?` or `#` should end the authority
 *     host:80/a@b             none
 */
function userInfoOf(address: string): string {
  const beforeLastAt = (text: string): string => text.slice(0, Math.max(0, text.lastIndexOf('@')))
  const [beforeQuery = ''] = address.split(/[?#]/, 1)
  const [authority = ''] = beforeQuery.split('/', 1)
  if (authority.includes('@')) return beforeLastAt(beforeQuery) // The password may go on, as in `ann:a@b/c@host`.
  // In the second example the authority seems to be `ann:se`. As `se` is no port, it must be the start of a password.
  const endsWithinPassword = COLON_WITHOUT_PORT.test(authority.replace(IPV6_ADDRESS, ''))
  return endsWithinPassword ? beforeLastAt(address) : ''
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
    if (value === '' || WHOLE_PLACEHOLDER.test(value) || this.#publicValues.has(value)) return value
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

  /** Keeps only a URI's scheme, host and file name. A trailing space keeps an invalid URI invalid. */
  redactUri(uri: string): string {
    const [scheme = ''] = SCHEME.exec(uri) ?? []
    const replaced = scheme + this.#redactAfterScheme(uri.slice(scheme.length))
    return isUri(replaced) && !isUri(uri) ? `${replaced} ` : replaced
  }

  redactRequestPath(path: string): string {
    return this.#redactCredentials(path)
  }

  /** Replaces credentials before the registry of an image, and text after it. `name:tag@sha256:…` has none. */
  redactImage(image: string): string {
    const [, name = '', digest = ''] = /^(.*?)(@sha\d+:[\da-f]+)?$/s.exec(image) ?? []
    const [scheme = ''] = SCHEME.exec(name) ?? []
    return scheme + this.#redactCredentials(name.slice(scheme.length)) + digest
  }

  /** Redacts all URIs within a text. */
  redactUrisInText(text: string): string {
    return text.replace(/:\/\/(\S+)/g, (_, address: string) => `://${this.#redactAfterScheme(address)}`)
  }

  /** `ann:secret@host/a/b/c.tgz?token=1` becomes `redacted-1@host/redacted-3/c.tgz?redacted-2`. */
  #redactAfterScheme(address: string): string {
    return this.#redactCredentials(address).replace(DIRECTORIES, (text) => this.replace(text))
  }

  #redactCredentials(address: string): string {
    const userInfo = userInfoOf(address)
    const rest = address.slice(userInfo.length)
    return this.replace(userInfo) + rest.replace(AFTER_FILE_NAME, (text) => this.replace(text))
  }
}
