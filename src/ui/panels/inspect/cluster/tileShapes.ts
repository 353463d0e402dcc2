/** The sizes of an agent's tile, and the choice between them. Lengths are in px. */
import { placeSizes } from '#narration/cluster/places.ts'
import { agentsStartedBy } from '#facts/why/agentSnapshots.ts'
import { max, sum } from 'd3'
import { textWidth } from '../../../widgets/textWidth.ts'
import type { ClusterView } from './model.ts'
import { PLACE_HEAD_HEIGHT } from './places.ts'

export interface TileShape {
  /** The least width of a column. Tiles grow to fill their row. */
  readonly width: number
  readonly inset: number
  /** The heights of the name, which may be 0, and of the two bars. */
  readonly name: number
  readonly cpus: number
  readonly mem: number
}

export const TILE_GAP = 4
export const BAR_GAP = 2
const NAMED_TILE: TileShape = { width: 66, inset: 5, name: 15, cpus: 10, mem: 6 }
const MEDIUM_TILE: TileShape = { ...NAMED_TILE, inset: 4, mem: 4 }
const LOW_TILE: TileShape = { width: 44, inset: 3, name: 14, cpus: 7, mem: 3 }
const FLAT_TILE: TileShape = { width: 54, inset: 2, name: 0, cpus: 6, mem: 3 }
const SMALL_TILE: TileShape = { width: 34, inset: 3, name: 0, cpus: 10, mem: 6 }
const SMALLEST_TILE: TileShape = { ...SMALL_TILE, width: 28 }
const MAX_NAMED_TILES = 48
/** The key above the tiles; below them a waiting row, and a legend of two lines. */
const AROUND_TILES = 98
/** Only the key. */
const LEAST_AROUND_TILES = 20

export const tileHeight = ({ inset, name, cpus, mem }: TileShape): number => 2 * inset + name + cpus + BAR_GAP + mem
export const columnsOf = (shape: TileShape, width: number): number => Math.max(1, Math.floor(width / shape.width))

/** For tiles that may take any height. */
export const tileForCount = (count: number): TileShape => (count <= MAX_NAMED_TILES ? NAMED_TILE : SMALL_TILE)

/** The largest shape with which all of the scenario's agents fit, so that it is the same at every moment. */
export function fitTiles({ moment, width, room = Infinity, isInSheet }: ClusterView): TileShape {
  const all = agentsStartedBy({ scenario: moment.scenario, at: Infinity })
  const mayScroll = room === Infinity || isInSheet
  if (all.length > MAX_NAMED_TILES) return mayScroll ? SMALL_TILE : SMALLEST_TILE
  const places = placeSizes(all)
  const longestName = max(all, ({ id }) => textWidth(id)) ?? 0
  const withWholeNames = (shape: TileShape, least = shape.width): TileShape => ({
    ...shape,
    width: Math.max(least, longestName + 2 * shape.inset + TILE_GAP),
  })
  // Small racks get tiles that fill their row.
  if (mayScroll)
    return withWholeNames(NAMED_TILE, Math.max(NAMED_TILE.width, Math.floor(width / (max(places) ?? all.length))))
  const fitsWith =
    (aroundPx: number) =>
    (shape: TileShape): boolean => {
      const rows = sum(places.length > 0 ? places : [all.length], (count) => Math.ceil(count / columnsOf(shape, width)))
      return aroundPx + places.length * PLACE_HEAD_HEIGHT + rows * (tileHeight(shape) + TILE_GAP) <= room
    }
  const named = [
    ...[130, 90, NAMED_TILE.width].map((least) => withWholeNames(NAMED_TILE, least)),
    ...[130, 90].map((least) => withWholeNames(MEDIUM_TILE, least)),
    ...[130, 90, 66, 54, LOW_TILE.width].map((least) => withWholeNames(LOW_TILE, least)),
  ]
  const fits = fitsWith(AROUND_TILES)
  // Long names stay whole even if the legend then needs scrolling. A shortened name is better than none.
  const forLongNames = fits(NAMED_TILE) ? (named.findLast(fitsWith(LEAST_AROUND_TILES)) ?? NAMED_TILE) : undefined
  return named.find(fits) ?? forLongNames ?? [FLAT_TILE, SMALL_TILE].find(fits) ?? SMALLEST_TILE
}
