/** Error bodies of Marathon. Source: docs/reference/marathon.md#errors. */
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
  readonly #byPath = new Map<string, string[]>()

  add(path: string, error: string): void {
    const errors = this.#byPath.get(path)
    if (errors === undefined) this.#byPath.set(path, [error])
    else if (!errors.includes(error)) errors.push(error)
  }

  /** Adds the error if `holds` is false. */
  demand(holds: boolean, path: string, error: string): void {
    if (!holds) this.add(path, error)
  }

  get any(): boolean {
    return this.#byPath.size > 0
  }

  details(): readonly ErrorDetail[] {
    return [...this.#byPath].map(([path, errors]) => ({ path, errors }))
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

/** Formats a double as Java does: `256.0`, `0.5`, `1.0E7`. */
export function javaDouble(value: number): string {
  const size = Math.abs(value)
  if (size !== 0 && (size < 1e-3 || size >= 1e7)) {
    const [digits = '', exponent = '0'] = value.toExponential().split('e')
    return `${digits.includes('.') ? digits : `${digits}.0`}E${Number(exponent)}`
  }
  return Number.isInteger(value) ? `${value}.0` : String(value)
}
