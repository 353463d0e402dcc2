/** Chooses the lines of the board that fit a projector. */
import type { BoardGroup, BoardLine } from '#views/charts/board.ts'
import { isGroupOfLane } from '#views/charts/boardGroups.ts'
import type { Chain } from '#views/charts/chain.ts'
import type { MachineChoice } from '#store/session/machineChoice.ts'

const MAX_LINES = 8

/** Lines that are lit or asked for always stay. The instance's main machines and stale beliefs fill the rest. */
export function presentedGroups(
  groups: readonly BoardGroup[],
  { machines }: Pick<Chain, 'machines'>,
  { lane, lines: subjects }: Pick<MachineChoice, 'lane' | 'lines'>,
): readonly BoardGroup[] {
  const isNeeded = ({ id, stops }: BoardLine): boolean =>
    subjects.includes(id ?? '') || stops.some(({ isLit }) => isLit)
  const shown = new Set(
    groups.flatMap((group) =>
      lane !== null && isGroupOfLane(group, lane) ? group.lines : group.lines.filter(isNeeded),
    ),
  )
  const all = groups.flatMap(({ lines }) => lines)
  const main = all.filter((line) => machines.some(({ kind }) => kind === line.kind))
  for (const line of [...main, ...all.filter(({ isOutOfDate }) => isOutOfDate)])
    if (shown.size < MAX_LINES) shown.add(line)
  return groups
    .map((group) => ({ ...group, lines: group.lines.filter((line) => shown.has(line)) }))
    .filter(({ lines }) => lines.length > 0)
}
