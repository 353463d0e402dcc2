/** Resource amounts by name, regardless of reservation and revocability, as in quota and minimum offers. */
import { type Result, err, ok } from '#base/result.ts'
import { type CodedError, coded } from '#model/errors/coded.ts'
import { errorText } from '#model/errors/text.ts'
import { type Resources, sizeOfRanges, parseResources } from '#model/resources.ts'

/** Thousandths by name; ranges count 1000 per element. A missing name means 0, but in quota limits no limit. */
export type Quantities = ReadonlyMap<string, number>

/** Parses `cpus:0.01;mem:32`. Zeros are kept: a limit of 0 is a limit. */
export function parseQuantities(text: string): Result<Quantities, CodedError> {
  const amounts = new Map<string, number>()
  for (const part of text.split(';')) {
    if (part.trim() === '') continue
    const name = part.slice(0, Math.max(0, part.indexOf(':'))).trim()
    if (!/^[A-Za-z][\w.-]*$/.test(name)) return err(coded('badQuantity', { text: part.trim() }))
    const parsed = parseResources(part)
    if (!parsed.ok) return parsed
    amounts.set(name, (amounts.get(name) ?? 0) + amountIn(parsed.value, name))
  }
  return ok(amounts)
}

/** Parses text that our own code wrote. Throws if it is invalid. */
export function quantitiesOf(text: string): Quantities {
  const parsed = parseQuantities(text)
  if (!parsed.ok) throw new Error(`Broken assumption: amounts '${text}': ${errorText(parsed.error)}`)
  return parsed.value
}

/** Amount of a resource name in these entries, in thousandths. */
export function amountIn(resources: Resources, name: string): number {
  let sum = 0
  for (const entry of resources) {
    if (entry.name === name) sum += entry.ranges ? sizeOfRanges(entry.ranges) * 1000 : entry.milli
  }
  return sum
}
