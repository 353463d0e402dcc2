/** Known name that was probably meant, or null: at most a third of its letters differ. */
export function closestName(name: string, known: readonly string[], maxEdits = Infinity): string | null {
  if (name.length > 60) return null // Bounds the cost of the edit distance.
  let best: string | null = null
  let fewestEdits = maxEdits + 1
  for (const candidate of known) {
    if (Math.abs(name.length - candidate.length) > maxEdits) continue
    const limit = Math.min(fewestEdits - 1, Math.max(1, Math.floor(candidate.length / 3)))
    const edits = distance(name.toLowerCase(), candidate.toLowerCase(), limit)
    if (edits <= limit) {
      fewestEdits = edits
      best = candidate
    }
  }
  return best
}

/** Edit distance (Levenshtein), one row at a time. Infinity as soon as it is certain to exceed `limit`. */
function distance(a: string, b: string, limit: number): number {
  let row = Array.from({ length: b.length + 1 }, (_, j) => j)
  for (let i = 1; i <= a.length; i += 1) {
    const next = [i]
    for (let j = 1; j <= b.length; j += 1) {
      const substitution = (row[j - 1] as number) + (a[i - 1] === b[j - 1] ? 0 : 1)
      next.push(Math.min(substitution, (row[j] as number) + 1, (next[j - 1] as number) + 1))
    }
    if (Math.min(...next) > limit) return Infinity
    row = next
  }
  return row[b.length] as number
}
