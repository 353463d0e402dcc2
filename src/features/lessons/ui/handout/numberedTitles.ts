/** A title such as "7 · The master tells the agent", but not "9 CPUs, two frameworks". */
const HAS_OWN_NUMBER = /^\d+(?: ·|[.)]\s|、)/

/** Numbers the titles of a lesson's parts, unless their author has numbered any of them. */
export function numberedTitles(titles: readonly string[]): readonly string[] {
  return titles.some((title) => HAS_OWN_NUMBER.test(title)) ? titles : titles.map((title, n) => `${n + 1}. ${title}`)
}
