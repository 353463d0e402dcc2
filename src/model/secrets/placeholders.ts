/** Replaces possibly secret strings by `redacted-N`, in such a way that the redacted scenario simulates the same. */
import { sameJson } from '#base/json.ts'
import { isUri } from '../marathon/rulesDeprecated.ts'
import { parseCommand } from '../process.ts'

const PLACEHOLDER = /redacted-(\d{1,9})/g

/** The command of a task whose real command an import does not know. It runs until it is killed. */
export const UNKNOWN_COMMAND = '# the command is not in the dump'

function isSimulated(step: string): boolean {
  return parseCommand(step).runMs !== null || /^sleep\s+infinity$/.test(step)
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

  /** Replaces an entire value. An existing placeholder stays, also with the `/` or spaces that keep it invalid. */
  whole(value: string): string {
    if (value === '' || /^redacted-\d{1,9}[/ ]*$/.test(value) || this.#publicValues.has(value)) return value
    const number = this.#numbers.get(value) ?? this.#firstNumber + this.#numbers.size
    this.#numbers.set(value, number)
    return `redacted-${number}`
  }

  /** Keeps the simulated steps of a command, such as `sleep 5` and `exit 1`, and replaces each other step. */
  command(command: string): string {
    // Marathon refuses a command of one character; a placeholder would make it valid.
    if (command === UNKNOWN_COMMAND || command.length < 2) return command
    const replace = (part: string): string => {
      const step = part.trim()
      return isSimulated(step) ? part : part.replace(step, () => this.whole(step))
    }
    return command
      .split(/(;|&&)/)
      .map(replace)
      .join('')
  }

  /** Like `command`, for the words of a program that runs without a shell. */
  words(words: readonly string[]): readonly string[] {
    const line = words.join(' ')
    if (line.split(/;|&&/).every((step) => isSimulated(step.trim()))) return words
    const replaced = words.map((word) => this.command(word))
    return sameJson(parseCommand(replaced.join(' ')), parseCommand(line)) ? replaced : [this.command(line)]
  }

  /** Replaces the user, password, query and fragment of an address. An address that Marathon refuses stays invalid. */
  uri(uri: string): string {
    const [, scheme = '', rest = ''] = /^([A-Za-z][\w+.:-]{0,40}:\/\/)?(.*)$/s.exec(uri) ?? []
    const queryStart = rest.search(/[?#]/)
    const authority = rest.split(/[/?#]/, 1)[0] ?? ''
    const withoutIpv6 = authority.replace(/\[[^[]*\]/, '')
    // A `:` that starts no port, and no `@`: a password with `/`, `?` or `#` in it has cut `authority` short.
    const isPasswordCut = /:(?!\d+$)/.test(withoutIpv6) && !authority.includes('@')
    const userEnd = (isPasswordCut ? rest : rest.slice(0, queryStart < 0 ? undefined : queryStart)).lastIndexOf('@')
    const hasUser = userEnd >= 0 && (isPasswordCut || authority.includes('@'))
    const user = hasUser ? `${this.whole(rest.slice(0, userEnd))}@` : ''
    const place = rest
      .slice(hasUser ? userEnd + 1 : 0)
      .replace(/([?#])(.+)/s, (_, mark, tail) => mark + this.whole(tail))
    const replaced = scheme + user + place
    return isUri(replaced) && !isUri(uri) ? `${replaced} ` : replaced
  }

  /** Replaces credentials before the registry of an image. `name:tag@sha256:…` has none. */
  image(image: string): string {
    const [, name = '', digest = ''] = /^(.*?)(@sha\d+:[\da-f]+)?$/s.exec(image) ?? []
    return name.includes('@') ? this.uri(name) + digest : image
  }

  /** Cleans a user's key. YAML can turn `PASSWORD=x` into a key without a value: the part after `=` is replaced. */
  key(key: string, lacksValue: boolean): string {
    return lacksValue ? this.urisIn(key).replace(/(?<==).+/s, (value) => this.whole(value)) : this.urisIn(key)
  }

  /** Replaces the credentials of all addresses within a text. `x` is a temporary scheme, for `uri` to parse them. */
  urisIn(text: string): string {
    return text.includes('://') ? text.replace(/:\/\/\S+/g, (rest) => this.uri(`x${rest}`).slice(1).trim()) : text
  }
}
