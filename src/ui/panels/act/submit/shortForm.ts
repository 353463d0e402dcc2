/** Parses and steps the fields of the short "New app" form (name, CPUs, memory, instances), and builds its app. */
import { spreadConstraints, spreadOf } from './spread.ts'

export const AMOUNTS = ['cpus', 'mem', 'instances'] as const
export type Amount = (typeof AMOUNTS)[number]

/**
 * The fields' raw texts. `isNamed`: the user has edited the name; until then the form proposes an unused one. `spread`:
 * the field of a constraint over whose values the instances are spread, or empty.
 */
export type ShortFields = Readonly<Record<Amount | 'name' | 'spread', string>> & { readonly isNamed: boolean }

export const DEFAULT_SHORT_FIELDS: ShortFields = {
  name: '',
  isNamed: false,
  cpus: '1',
  mem: '512',
  instances: '3',
  spread: '',
}

const NAMES = ['/web', '/api', '/db', '/cache', '/worker']
const CPU_FRACTIONS = [0.1, 0.25, 0.5]
const MB_PER_UNIT: Readonly<Record<string, number>> = { '': 1, m: 1, g: 1024 }

/** `base`, or `base-2` and so on if it is taken. */
export function unusedName(base: string, taken: ReadonlySet<unknown>, separator = '-'): string {
  let name = base
  for (let n = 2; taken.has(name); n += 1) name = `${base}${separator}${n}`
  return name
}

export function proposedName(taken: ReadonlySet<string>): string {
  return NAMES.find((name) => !taken.has(name)) ?? unusedName('/app', taken)
}

/** The number in a field, or null. Accepts a decimal comma, full-width digits and, for memory, a unit (`2 GiB`). */
export function parseAmountField(field: Amount, text: string): number | null {
  const typed = text.normalize('NFKC').trim().toLowerCase()
  // "1,024" MB has a thousands separator; "0,125" GB and "1,250" CPUs have a decimal comma.
  const hasThousands = field !== 'cpus' && /^[1-9]\d*,\d{3}(?!\d|\s*g)/.test(typed)
  const normalized = hasThousands ? typed.replace(/,(?=\d{3})/g, '') : typed.replace(',', '.')
  const [, digits, unit = ''] = /^(\d+\.?\d*|\.\d+)\s*(?:([mg])i?b?)?$/.exec(normalized) ?? []
  if (digits === undefined || (unit !== '' && field !== 'mem')) return null
  const value = Number(digits) * (MB_PER_UNIT[unit] as number)
  return field === 'instances' && !Number.isSafeInteger(value) ? null : value
}

const LOWEST_STEP = { cpus: 0.1, mem: 32, instances: 1 }

/** The value after a press of − or +. Memory halves or doubles; CPUs step through 0.1, 0.25, 0.5, 1, 2, 3 and so on. */
export function stepAmountField(field: Amount, text: string, by: 1 | -1): string {
  const value = parseAmountField(field, text)
  if (value === null) return DEFAULT_SHORT_FIELDS[field]
  if (by === -1 && value <= LOWEST_STEP[field]) return String(value)
  if (field === 'mem') return String(Math.max(LOWEST_STEP.mem, Math.round(value * 2 ** by)))
  if (field === 'instances') return String(value + by)
  if (by === 1) return String(CPU_FRACTIONS.find((one) => one > value) ?? Math.floor(value) + 1)
  if (value > 1) return String(Math.ceil(value) - 1)
  return String(CPU_FRACTIONS.findLast((one) => one < value))
}

/** The fields that show an app; null if it has more than the form can show, besides its command. */
export function shortFieldsOf(app: Readonly<Record<string, unknown>>): ShortFields | null {
  const { id, cmd, cpus, mem, instances, constraints, ...others } = app
  const spread = constraints === undefined ? '' : spreadOf(constraints)?.field
  const isShort =
    typeof cmd === 'string' && Object.keys(others).length === 0 && AMOUNTS.every((key) => typeof app[key] === 'number')
  return isShort && spread !== undefined
    ? { name: String(id), isNamed: true, cpus: String(cpus), mem: String(mem), instances: String(instances), spread }
    : null
}

/** Marathon's document for the fields. A value that is no number stays text, so that Marathon's rules refuse it. */
export function appFromShortForm(
  fields: ShortFields,
  name: string,
  spreadValueCount = 1,
): Readonly<Record<string, unknown>> {
  const amounts = AMOUNTS.map((field) => [field, parseAmountField(field, fields[field]) ?? fields[field]])
  const id = name.trim()
  const placement = fields.spread === '' ? {} : { constraints: spreadConstraints(fields.spread, spreadValueCount) }
  return { id: id.startsWith('/') ? id : `/${id}`, cmd: 'sleep infinity', ...Object.fromEntries(amounts), ...placement }
}
