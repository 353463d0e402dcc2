/**
 * A link that is short enough to be typed from paper: it opens the same moment of a built-in scenario, without texts
 * and view. Null if the link contains the scenario itself.
 */
export function shortLinkForTyping(link: string): string | null {
  const [, page, query] = /^([^#]*#\/s\/[^?#]+)\?([^#]*)$/.exec(link) ?? []
  const keys = new URLSearchParams(query)
  const containsScenario = keys.has('x')
  if (page === undefined || containsScenario) return null
  const essentials = ['v', 'seed', 'at'].flatMap((key) => (keys.has(key) ? [`${key}=${keys.get(key)}`] : []))
  return `${page}?${essentials.join('&')}`
}
