/** Readers of strings, numbers and enums, with the error keys of play-json, Marathon's JSON library. */
import { reportError, type Reader } from './reader.ts'

/** Limits of a number, or of the length of a text. */
type Limits = { readonly min?: number; readonly max?: number }

export const lacksQuotes = (value: unknown): boolean => typeof value === 'number' || typeof value === 'boolean'

export const anyText: Reader<string> = text({})

export function text(limits: Limits & { readonly pattern?: (text: string) => boolean }): Reader<string> {
  return (value, path, errors) => {
    if (typeof value !== 'string')
      return reportError(errors, path, 'error.expected.jsstring', lacksQuotes(value) ? { isString: true } : undefined)
    const violations = [
      limits.min !== undefined && value.length < limits.min ? 'error.minLength' : null,
      limits.max !== undefined && value.length > limits.max ? 'error.maxLength' : null,
      limits.pattern !== undefined && !limits.pattern(value) ? 'error.pattern' : null,
    ].filter((error) => error !== null)
    for (const error of violations) errors.add(path, error)
    return violations.length === 0 ? value : undefined
  }
}

export const bool: Reader<boolean> = (value, path, errors) =>
  typeof value === 'boolean' ? value : reportError(errors, path, 'error.expected.jsboolean')

/** Reader for a finite double; infinite values could not be printed again. */
export function double(limits: Limits): Reader<number> {
  const { min = -Infinity, max = Infinity } = limits
  return (value, path, errors) => {
    if (typeof value !== 'number' || !Number.isFinite(value))
      return reportError(errors, path, 'error.expected.jsnumber')
    if (value < min) return reportError(errors, path, 'error.min', limits)
    return value > max ? reportError(errors, path, 'error.max', limits) : value
  }
}

/** Reader for a 32-bit integer; `1.0` and `1e3` are integers. */
export function int(limits: Limits): Reader<number> {
  return onlyIntegers(double(limits), 0x7fffffff, 'error.expected.int')
}

/** Reader for a 64-bit integer, within the exact range of a double. */
export function long(limits: Limits): Reader<number> {
  return onlyIntegers(double(limits), Number.MAX_SAFE_INTEGER, 'error.expected.long')
}

function onlyIntegers(reader: Reader<number>, largest: number, error: string): Reader<number> {
  const fits = (value: number) => Number.isInteger(value) && value <= largest && value >= -largest - 1
  return (value, path, errors) =>
    typeof value === 'number' && !fits(value) ? reportError(errors, path, error) : reader(value, path, errors)
}

/** Reader for one of these words in any case. Source: EnumVisitor.scala. */
export function enumValue<T extends string>(...words: readonly T[]): Reader<T> {
  return (value, path, errors) => {
    const found =
      typeof value === 'string' ? words.find((each) => each.toLowerCase() === value.toLowerCase()) : undefined
    return found ?? reportError(errors, path, 'error.unknown.enum.literal', { oneOf: words })
  }
}

// Types that apps and pods share.
export const nonEmptyText = text({ min: 1 })
export const path = text({ min: 1, max: 1024 })
export const count = int({ min: 0 })
export const amount = double({ min: 0 })
export const fraction = double({ min: 0, max: 1 })
