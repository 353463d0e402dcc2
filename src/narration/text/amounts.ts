/** Formats amounts of resources in the user's language (`words`), in the same way for all views and the CLI. */
import type { Words } from '#content/locales/words.ts'

export type AmountWords = Pick<Words, 'sentencesOf' | 'say' | 'number' | 'series'>

export const MB_PER_GB = 1024
/** From this size on, GB are used even if the number has to be rounded. */
export const ROUNDED_FROM_MB = 10 * MB_PER_GB

interface Options {
  /** Never round, for sentences that compare two amounts which may be close. */
  readonly exact?: boolean
}

/** Large sizes and whole quarters of a GB are shown in GB: 1,280 MB are 1.25 GB; 1,000 MB stay in MB. */
function isInGb(mb: number, { exact = false }: Options = {}): boolean {
  const isWholeQuarters = Number.isInteger((mb / MB_PER_GB) * 4)
  return mb >= MB_PER_GB && (isWholeQuarters || (!exact && mb >= ROUNDED_FROM_MB))
}

/** `512 MB`, `1.25 GB` */
export function sizeText(words: AmountWords, mb: number, options?: Options): string {
  const texts = words.sentencesOf('units')
  return isInGb(mb, options)
    ? words.say(texts['unit.gb'], { n: words.number(mb / MB_PER_GB, 2) })
    : words.say(texts['unit.mb'], { n: mb })
}

/** For sizes that stand side by side: always in GB, and rounded down unless `round` says otherwise. */
export function gigabytesText(words: AmountWords, mb: number, round = Math.floor): string {
  const steps = mb < ROUNDED_FROM_MB ? 100 : 10
  const n = words.number(round((mb * steps) / MB_PER_GB) / steps, 2)
  return words.say(words.sentencesOf('units')['unit.gb'], { n })
}

/** `2 CPUs`, `512 MB`, `1 GB of disk`, `3 ports`; a custom resource with its name. Sizes are given in MB. */
export function amountText(words: AmountWords, resource: string, amount: number, options?: Options): string {
  const texts = words.sentencesOf('units')
  switch (resource) {
    case 'mem':
      return sizeText(words, amount, options)
    case 'disk':
      return words.say(texts['unit.disk'], { size: sizeText(words, amount, options) })
    case 'cpus':
    case 'gpus':
    case 'ports':
      return words.say(texts[`unit.${resource}`], { count: amount })
    default:
      return `${words.number(amount)} ${resource}`
  }
}

/** `2 CPUs, 512 MB` */
export function cpusAndMemoryText(words: AmountWords, cpus: number, memMb: number): string {
  return words.series([amountText(words, 'cpus', cpus), amountText(words, 'mem', memMb)])
}

/** `3 of 9`, `8.5 of 18 GB`: both numbers in the unit of the total, and rounded alike. */
export function partOfTotalText(words: AmountWords, resource: string, part: number, total: number): string {
  const isSize = resource === 'mem' || resource === 'disk'
  return words.say(words.sentencesOf('units')['unit.part'], {
    part: isSize && isInGb(total) ? words.number(part / MB_PER_GB, 2) : part,
    total: isSize ? sizeText(words, total) : total,
  })
}

/** What may follow a resource's name: `(role)`, `{REV}` or `[volume]`. Port ranges, after the colon, do not match. */
const QUALIFIERS = /\([^)]*\)|\{[^}]*\}|(?<!:)\[[^\]]*\](?=:)/g

/** `cpus(web):1;mem:128;ports:[31000-31001]` becomes `1 CPU, 128 MB, ports 31000-31001`. */
export function resourcesText(words: AmountWords, resources: string): string {
  const parts = resources
    .split(';')
    .filter((part) => part !== '')
    .map((part) => {
      const [name = '', value = ''] = part.replace(QUALIFIERS, '').split(/:(.*)/) // Splits at the first colon.
      if (name !== 'ports') return /^[\d.]+$/.test(value) ? amountText(words, name, Number(value)) : part
      // A range of one port, `80-80`, becomes `80`.
      const ranges = value.replace(/[[\]]/g, '').replace(/(\d+)-\1(?!\d)/g, '$1')
      return words.say(words.sentencesOf('units')['unit.portRanges'], { ranges })
    })
  return words.series(parts)
}
