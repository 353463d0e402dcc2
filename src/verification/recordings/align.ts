/**
 * Returns the index pairs of a longest common subsequence: `a b c` and `a c` give [0, 0] and [2, 1]. Time and memory
 * grow with the product of the lengths, so the common prefix and suffix are paired first.
 */
export function align(first: readonly string[], second: readonly string[]): readonly (readonly [number, number])[] {
  const shorter = Math.min(first.length, second.length)
  let prefix = 0
  while (prefix < shorter && first[prefix] === second[prefix]) prefix += 1
  let suffix = 0
  while (prefix + suffix < shorter && first.at(-1 - suffix) === second.at(-1 - suffix)) suffix += 1
  const pairs: [number, number][] = Array.from({ length: prefix }, (_, at) => [at, at])
  const middle = alignByTable(first.slice(prefix, first.length - suffix), second.slice(prefix, second.length - suffix))
  pairs.push(...middle.map(([a, b]): [number, number] => [a + prefix, b + prefix]))
  for (let back = suffix; back > 0; back -= 1) pairs.push([first.length - back, second.length - back])
  return pairs
}

function alignByTable(first: readonly string[], second: readonly string[]): readonly (readonly [number, number])[] {
  const [rows, columns] = [first.length, second.length]
  const width = columns + 1
  // For each row and column: the length of the longest common subsequence of `first[row…]` and `second[column…]`.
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
