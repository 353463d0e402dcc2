/** Error bodies of Marathon. Source: docs/reference/marathon.md#errors. */
import { getOrAdd } from '#base/collections.ts'
import { err, ok, type Result } from '#base/result.ts'
import type { StatusCode } from '../messages/marathon.ts'

export interface ErrorDetail {
  /** Path with `/` between members and `(n)` for indexes: `/healthChecks(0)/command/value`. */
  readonly path: string
  readonly errors: readonly string[]
}

export interface MarathonError {
  readonly status: StatusCode
  readonly body: {
    readonly message: string
    /** A text after a syntax error, a list for all other errors with details. */
    readonly details?: string | readonly ErrorDetail[]
  }
}

/** Collects errors by path; equal errors at the same path are stored once. */
export class ValidationErrors {
  readonly #byPath = new Map<string, Set<string>>()

  add(path: string, error: string): void {
    getOrAdd(this.#byPath, path, () => new Set()).add(error)
  }

  /** Adds the error if `condition` is false. */
  require(condition: boolean, path: string, error: string): void {
    if (!condition) this.add(path, error)
  }

  get hasErrors(): boolean {
    return this.#byPath.size > 0
  }

  details(): readonly ErrorDetail[] {
    return [...this.#byPath].map(([path, errors]) => ({ path, errors: [...errors] }))
  }
}

export function invalidJson(errors: ValidationErrors): MarathonError {
  return { status: 422, body: { message: 'Invalid JSON', details: errors.details() } }
}

export function notValid(errors: ValidationErrors): MarathonError {
  return { status: 422, body: { message: 'Object is not valid', details: errors.details() } }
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
