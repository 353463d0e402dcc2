/** A role's quota limit as a bar: the used and free parts, and by how much one more instance would exceed it. */
import { capacityText } from '#narration/text/factText.ts'
import type { WhyFacts } from '#model/whyFacts.ts'
import type { ReactNode } from 'react'
import { useWords } from '../../../widgets/context.ts'
import { barScale, barSegment } from '../../inspect/cluster/bars.ts'
import type { Box } from '../../inspect/cluster/scene.ts'
import { SceneView } from '../../inspect/cluster/SceneView.tsx'

const BAR_HEIGHT = 28

export function QuotaLimitBar({ facts }: { readonly facts: WhyFacts }): ReactNode {
  const words = useWords('why')
  const { role = '', resource = 'cpus' } = facts
  const [limit, used, needed] = [Number(facts['limit']), Number(facts['used']), Number(facts['needed'])]
  const reserved = Number(facts.reserved ?? 0)
  const inUse = used - reserved
  const missing = Math.max(0, used + needed - limit)
  const amount = (value: number): string => capacityText(words, `${resource}:${Math.round(value * 1000) / 1000}`)
  const title = words.t('picture.limit', { role, amount: amount(limit) })
  const layout = (width: number) => {
    const bar = { scale: barScale(limit + missing, [0, width]), y: 0, height: BAR_HEIGHT }
    const boxes: Box[] = [
      { key: 'limit', ...barSegment(bar, 0, limit), variant: 'track' },
      { key: 'used', ...barSegment(bar, 0, Math.min(inUse, limit)), variant: 'solid', color: 'var(--owner-none)' },
      {
        key: 'reserved',
        ...barSegment(bar, inUse, Math.max(0, Math.min(used, limit) - inUse)),
        variant: 'outline',
      },
      { key: 'missing', ...barSegment(bar, limit, missing), variant: 'pending', color: 'var(--trouble)' },
    ]
    return { height: BAR_HEIGHT, boxes, labels: [] }
  }
  return (
    <section className="stack">
      <b>{title}</b>
      <SceneView label={title} layout={layout} />
      <p>
        {words.t('picture.used', { amount: amount(inUse) })} ·{' '}
        {reserved > 0 ? `${words.t('picture.reserved', { amount: amount(reserved) })} · ` : null}
        <b>{words.t('picture.missing', { amount: amount(missing) })}</b>
      </p>
    </section>
  )
}
