/**
 * A host's memory: a bar in the colours of its tasks, and below it the free amount. A request that does not fit ends
 * where the bar does, so that its red outline reaches into the used part.
 */
import type { FeatureWords } from '#content/locales/words.ts'
import { usesResources } from '#views/flow/blocks.ts'
import { gigabytesText, partOfTotalText } from '#narration/text/amounts.ts'
import { cumsum, sum } from 'd3'
import type { ReactNode } from 'react'
import { fillOf } from '../theme/fills.ts'
import { useWords } from '../widgets/context.ts'
import { widthOf } from '../widgets/textWidth.ts'
import { useOwnerColor } from '../widgets/useOwnerColor.ts'
import { Hatched } from './Hatched.tsx'
import type { HostContents } from './hostContents.ts'
import { type Lane, placeCpus, scaleFor } from './lanes.ts'

/** The baseline of the label lies this far below the bar. */
const LABEL_PX = 13

interface HostMemoryProps extends HostContents {
  readonly host: Lane
  readonly isNarrow: boolean
  /** A host that is down or out of contact has nothing free. */
  readonly isTrouble: boolean
  readonly y: number
  readonly height: number
}

/** From the longest to the shortest. */
function labelsOf(words: FeatureWords<'flow'>, { freeMem, offers, request }: HostContents): readonly string[] {
  const { t } = words
  const size = gigabytesText(words, freeMem)
  const isOffered = freeMem > 0 && sum(offers, ({ mem }) => mem) >= freeMem
  const free = t(isOffered ? 'memory.offered' : 'memory.free', { size })
  if (!request) return [free, size]
  const needed = gigabytesText(words, request.mem, Math.ceil)
  const needs = t('memory.needs', { size: needed })
  // The caption may be about another app, so the name matters more than the free amount.
  const named = `${request.name} ${needs}`
  const shortName = request.name.slice(request.name.lastIndexOf('/') + 1)
  return [words.series([free, named]), named, `${shortName} ${needs}`, shortName + words.colon + needed, `< ${needed}`]
}

export function HostMemory(props: HostMemoryProps): ReactNode {
  const { host, isNarrow, isTrouble, y, height, blocks, reserved, offers, request } = props
  const words = useWords('flow')
  const colorOf = useOwnerColor()
  const using = blocks.filter(({ look }) => usesResources(look))
  const parts = [
    ...[...using, ...reserved].map(({ owner, mem, executorMem }) => ({ owner, mem: mem + executorMem })),
    ...offers.map(({ framework, mem }) => ({ owner: { framework, app: null }, mem })),
  ]
  const ends = cumsum(parts, ({ mem }) => mem)
  // A host can be overcommitted.
  const totalMb = Math.max(host.mem, ...ends)
  const rectOf = (mb: number, to: number) => {
    const place = placeCpus({ isNarrow }, scaleFor(host, totalMb), { from: Math.max(0, to - mb), to })
    return { ...place, y, height }
  }
  const bar = rectOf(totalMb, totalMb)
  const labels = labelsOf(words, props)
  const roomPx = host.width - (isNarrow ? 2 : bar.x + 2)
  const named = labels.slice(0, 1).map((one) => words.t('memory', { used: one }))
  const label = [...named, ...labels].find((one) => widthOf(one, '12px') <= roomPx) ?? labels.at(-1) ?? ''
  // Below the free end of the bar, if that is long enough.
  const labelX = isNarrow ? host.width / 2 : bar.x + Math.max(bar.width, widthOf(label, '12px'))
  const usedMb = sum(using, ({ mem }) => mem)
  const used = words.t('memory', { used: partOfTotalText(words, 'mem', usedMb, host.mem) })
  const description = isTrouble ? used : words.series([used, labels[0] ?? ''])
  return (
    // oxlint-disable-next-line jsx-a11y/prefer-tag-over-role -- it is a part of a drawing
    <g role="img" aria-label={description} data-memory={usedMb}>
      <rect {...bar} rx={3} />
      {parts.map(({ owner, mem }, index) => {
        if (mem === 0) return null
        const rect = rectOf(mem, ends[index] ?? 0)
        const color = colorOf(owner)
        return (
          <g key={index} style={{ color, fill: fillOf(color) }}>
            {index < using.length ? <rect {...rect} rx={3} /> : <Hatched {...rect} />}
          </g>
        )
      })}
      {request ? (
        <rect {...rectOf(request.mem, totalMb)} y={y - 1.5} height={height + 3} rx={3} data-needed={request.mem} />
      ) : null}
      <text x={labelX} y={y + height + LABEL_PX}>
        {label}
      </text>
    </g>
  )
}
