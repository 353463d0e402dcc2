/**
 * Returns the index pairs of a longest common subsequence: `a b c` and `a c` give [0, 0] and [2, 1]. Time and memory
 * grow with the product of the lengths, so the common prefix and suffix are paired first.
 */
export function align(first: readonly string[], second: readonly string[]): readonly (readonly [number, number])[] {
  let start = 0
  while (start < first.length && start < second.length && first[start] === second[start]) start += 1
  let end = 0
  while (
    end < first.length - start &&
    end < second.length - start &&
    first[first.length - 1 - end] === second[second.length - 1 - end]
  )
    end += 1
  const both: [number, number][] = Array.from({ length: start }, (_, at) => [at, at])
  const middle = common(first.slice(start, first.length - end), second.slice(start, second.length - end))
  both.push(...middle.map(([a, b]): [number, number] => [a + start, b + start]))
  for (let back = end; back > 0; back -= 1) both.push([first.length - back, second.length - back])
  return both
}

function common(first: readonly string[], second: readonly string[]): readonly (readonly [number, number])[] {
  const [rows, columns] = [first.length, second.length]
  const width = columns + 1
  const longest = new Uint32Array((rows + 1) * width)
  const at = (row: number, column: number): number => longest[row * width + column] as number
  for (let row = rows - 1; row >= 0; row -= 1)
    for (let column = columns - 1; column >= 0; column -= 1)
      longest[row * width + column] =
        first[row] === second[column] ? at(row + 1, column + 1) + 1 : Math.max(at(row + 1, column), at(row, column + 1))
  const pairs: [number, number][] = []
  let [row, column] = [0, 0]
  while (row < rows && column < columns) {
    if (first[row] === second[column]) pairs.push([row++, column++])
    else if (at(row + 1, column) >= at(row, column + 1)) row += 1
    else column += 1
  }
  return pairs
}
