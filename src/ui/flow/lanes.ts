/**
 * The columns of Flow. The user, the schedulers and the master keep their places, and the hosts scroll sideways if
 * they do not fit.
 *
 *     You  Marathon  Batch  Master  |  agent-1  agent-2  agent-3 →
 */
import { clamp } from '#base/clamp.ts'
import type { CpuRange, Host } from '#derive/flow/bars.ts'

export interface Lane {
  readonly id: string
  readonly kind: 'client' | 'scheduler' | 'master' | 'agent'
  /** Its box, before any scrolling. The lifeline is in the middle. */
  readonly left: number
  readonly width: number
  readonly cpus: number
  readonly mem: number
}

export interface Lanes {
  readonly fixed: readonly Lane[]
  readonly hosts: readonly Lane[]
  readonly byId: ReadonlyMap<string, Lane>
  readonly hostsLeft: number
  readonly totalWidth: number
  /** False if the schedulers alone fill most of the width, and so scroll with the hosts. */
  readonly isSticky: boolean
  readonly isNarrow: boolean
}

const NARROW_PX = 780
const WIDE = { gap: 8, client: 76, scheduler: [102, 132], host: [98, 320], inset: 7 } as const
const NARROW = { gap: 2, client: 0, scheduler: [48, 76], host: [54, 120], inset: 3 } as const
/** Room for a label between the first scheduler and the hosts. */
const MIN_FIXED_SHARE = 0.44
const MAX_STICKY_SHARE = 0.6

const insetOf = ({ isNarrow }: Pick<Lanes, 'isNarrow'>): number => (isNarrow ? NARROW : WIDE).inset

/** `nameWidthOf` measures the name of a scheduler or the master. */
export function layOutLanes(
  frameworks: readonly string[],
  hosts: readonly Host[],
  width: number,
  nameWidthOf: (id: string) => number,
): Lanes {
  const isNarrow = width < NARROW_PX
  const sizes = isNarrow ? NARROW : WIDE
  const { gap } = sizes
  const boxOf = (id: string): number =>
    clamp(nameWidthOf(id) + (isNarrow ? 6 : 40), sizes.scheduler[0], sizes.scheduler[1])
  const boxes = [
    ...(isNarrow ? [] : [{ id: 'client', kind: 'client', width: sizes.client } as const]),
    ...frameworks.map((id) => ({ id, kind: 'scheduler', width: boxOf(id) }) as const),
    { id: 'master', kind: 'master', width: boxOf('master') } as const,
  ]
  const neededPx = boxes.reduce<number>((sum, box) => sum + box.width + gap, gap)
  const roomPerHost = (width - Math.max(neededPx, MIN_FIXED_SHARE * width)) / Math.max(1, hosts.length) - gap
  const hostWidth = Math.floor(clamp(roomPerHost, sizes.host[0], sizes.host[1]))
  const hostsPx = hosts.length * (hostWidth + gap)
  const hostsLeft = Math.max(neededPx, width - hostsPx)
  // The last share of the spare width lies before the hosts, for the labels of their messages.
  const spread = (hostsLeft - neededPx) / (boxes.length + 1)
  let left = gap
  const fixed = boxes.map((box): Lane => {
    const lane = { ...box, left: Math.round(left), cpus: 0, mem: 0 }
    left += box.width + gap + spread
    return lane
  })
  const hostLanes = hosts.map((host, index): Lane => ({
    ...host,
    kind: 'agent',
    left: hostsLeft + index * (hostWidth + gap),
    width: hostWidth,
  }))
  return {
    fixed,
    hosts: hostLanes,
    byId: new Map([...fixed, ...hostLanes].map((lane) => [lane.id, lane])),
    hostsLeft,
    totalWidth: hostsLeft + hostsPx,
    isSticky: hostsLeft <= MAX_STICKY_SHARE * width,
    isNarrow,
  }
}

/** How many hosts are scrolled out of view, or mostly so, on either side. */
export function hiddenHosts({ hosts, hostsLeft, isSticky }: Lanes, width: number, scrollX: number) {
  const middles = hosts.map((host) => host.left + host.width / 2 - scrollX)
  return {
    before: middles.filter((x) => x < (isSticky ? hostsLeft : 0)).length,
    after: middles.filter((x) => x > width).length,
  }
}

const MIN_BLOCK_PX = 3

/** Where some CPUs lie, from the left edge of their host's box. */
export function placeCpus(lanes: Pick<Lanes, 'isNarrow'>, host: Lane, { from, to }: CpuRange) {
  const inset = insetOf(lanes)
  const cpuPx = (host.width - 2 * inset) / (host.cpus || 1)
  const gap = lanes.isNarrow ? 1 : 2
  return { x: inset + from * cpuPx + gap / 2, width: Math.max(MIN_BLOCK_PX, (to - from) * cpuPx - gap) }
}
