/** Error bodies of Marathon. Source: docs/reference/marathon.md#errors. */
import { getOrAdd } from '#base/collections.ts'
import { err, ok, type Result } from '#base/result.ts'
import type { StatusCode } from '../messages/marathon.ts'

export interface ErrorDetail {
  /** Path with `/` between members and `(n)` for indexes: `/healthChecks(0)/command/value`. */
  readonly path: string
  readonly errors: readonly string[]
}

/** What is valid at a path: one of a few values, a number in a range, a list, or a string. */
export interface Allowed {
  readonly oneOf?: readonly (string | number)[]
  readonly min?: number
  readonly max?: number
  readonly isList?: true
  /** Set only if the refused value is a number or a boolean, which lacks its quotes. */
  readonly isString?: true
  /** Set if the value names a port, but no port has a name. */
  readonly portName?: string
}

/** Selects the text for a rule, and formats its values. */
export function describeAllowed({ oneOf, min, max, isList, isString, portName }: Allowed) {
  if (portName !== undefined) return { kind: 'portName', params: { name: portName } } as const
  if (oneOf) return { kind: 'choice', params: { values: oneOf.map((one) => JSON.stringify(one)).join(', ') } } as const
  if (isList) return { kind: 'list', params: {} } as const
  if (isString) return { kind: 'text', params: {} } as const
  const kind = max === undefined ? 'atLeast' : min === undefined ? 'atMost' : 'range'
  return { kind, params: { min: String(min), max: String(max) } } as const
}

export interface MarathonError {
  readonly status: StatusCode
  /** By path, where Marathon's message does not say it. This is not part of Marathon's response. */
  readonly allowed?: Readonly<Record<string, Allowed>>
  readonly body: {
    readonly message: string
    /** A text after a syntax error, a list for all other errors with details. */
    readonly details?: string | readonly ErrorDetail[]
  }
}

/** Collects errors by path; equal errors at the same path are stored once. */
export class ValidationErrors {
  readonly #byPath = new Map<string, Set<string>>()
  #allowed: Record<string, Allowed> | undefined

  add(path: string, error: string): void {
    getOrAdd(this.#byPath, path, () => new Set()).add(error)
  }

  /** Adds the error if `condition` is false. */
  require(condition: boolean, path: string, error: string): void {
    if (!condition) this.add(path, error)
  }

  /** Records what would be valid in place of a refused value. */
  allow(path: string, allowed: Allowed): void {
    if (allowed.oneOf?.length === 0) return
    this.#allowed ??= {}
    this.#allowed[path] = allowed
  }

  get hasErrors(): boolean {
    return this.#byPath.size > 0
  }

  toError(message: string): MarathonError {
    const details = [...this.#byPath].map(([path, errors]) => ({ path, errors: [...errors] }))
    return { status: 422, body: { message, details }, ...(this.#allowed && { allowed: this.#allowed }) }
  }
}

export function invalidJson(errors: ValidationErrors): MarathonError {
  return errors.toError('Invalid JSON')
}

export function notValid(errors: ValidationErrors): MarathonError {
  return errors.toError('Object is not valid')
}

export function notValidAt(path: string, error: string): MarathonError {
  return { status: 422, body: { message: 'Object is not valid', details: [{ path, errors: [error] }] } }
}

export function refusal(status: StatusCode, message: string): MarathonError {
  return { status, body: { message } }
}

/** Thrown to end a request at the first stage that fails, as Marathon's own exceptions do. */
export class Rejection {
  readonly error: MarathonError

  constructor(error: MarathonError) {
    this.error = error
  }
}

/** Returns the result of handling a request, or the error of its `Rejection`. */
export function catchRejection<T>(handle: () => T): Result<T, MarathonError> {
  try {
    return ok(handle())
  } catch (thrown) {
    if (thrown instanceof Rejection) return err(thrown.error)
    throw thrown
  }
}

/** Runs one stage of rules, and rejects the request with all errors that they find. */
export function validate(check: (errors: ValidationErrors) => void): void {
  const errors = new ValidationErrors()
  check(errors)
  if (errors.hasErrors) throw new Rejection(notValid(errors))
}

/** Marathon answers with 500 if it cannot convert an app. Source: MarathonExceptionMapper.scala. */
export const conversionFailure = (message: string) => new Rejection(refusal(500, message))

/** Formats a double as Java does: `256.0`, `0.5`, `1.0E7`. */
export function javaDouble(value: number): string {
  const size = Math.abs(value)
  if (size !== 0 && (size < 1e-3 || size >= 1e7)) {
    const [digits = '', exponent = '0'] = value.toExponential().split('e')
    return `${digits.includes('.') ? digits : `${digits}.0`}E${Number(exponent)}`
  }
  return Number.isInteger(value) ? `${value}.0` : String(value)
}
