/** Marathon up to 0.9 names no reason for declining an offer, but prints the whole offer. Source: TaskBuilder.scala. */

export interface Shortage {
  readonly resource: string
  readonly needed: string
  readonly offered: string
}

/** Whether a log line starts to print an offer, which then continues on the following lines. */
export const quotesOffer = (text: string): boolean => text.includes(') : id {')

/**
 * The first resource of which the offer has too little. `(need cpus=1.0, mem=6144.0 …) : id { … name: "mem" … value:
 * 2900.0` gives mem. Those versions do not add up the amounts of different roles, so the largest one counts.
 */
export function findOfferShortage(text: string): Shortage | null {
  for (const [, resource = '', needed = ''] of text.matchAll(/\b(cpus|mem|disk)=([\d.]+)/g)) {
    const entries = text.matchAll(new RegExp(`name: "${resource}"[^"]{0,600}?value: ([\\d.]+)`, 'g'))
    const amounts = Array.from(entries, ([, amount]) => Number(amount))
    const offered = Math.max(...amounts)
    if (amounts.length > 0 && offered < Number(needed))
      return { resource, needed: String(Number(needed)), offered: String(offered) }
  }
  return null
}
