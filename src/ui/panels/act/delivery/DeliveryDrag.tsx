/** Overlay of the diagram while an arrow's head is dragged: preview of the arrow, allowed range, arrival time. */
import { DELIVERY_TEXTS } from '#content/locales/features/delivery.ts'
import { deliveryOf } from '#store/session/delivery.ts'
import { currentBranch } from '#store/session/session.ts'
import { type ReactNode, useEffect, useRef, useState } from 'react'
import type { Controller } from '../../../diagram/controller.ts'
import { useApp, useWords } from '../../../widgets/context.ts'
import { deliver } from './deliver.ts'
import styles from './delivery.module.css'
import { listenForGrip, type Grip } from './grip.ts'

const LABEL_PX = 240

export function DeliveryDrag({ controller }: { readonly controller: Controller }): ReactNode {
  const app = useApp()
  const words = useWords(DELIVERY_TEXTS)
  const cover = useRef<HTMLDivElement>(null)
  const [grip, setGrip] = useState<Grip | null>(null)
  useEffect(() => {
    const around = cover.current?.parentElement
    const body = around?.querySelector<HTMLElement>('[role=application]')
    if (!around || !body) return undefined
    return listenForGrip(around, body, controller, {
      onGrip: setGrip,
      onDrop: (arrow, atMs) => {
        const delivery = deliveryOf(currentBranch(app.store.getState()).trace, arrow.sent)
        if (delivery && delivery.refusal === null && delivery.arrivesAt !== atMs) deliver(app, words, delivery, atMs)
      },
      selected: () => {
        const { selection } = app.store.getState()
        return selection?.kind === 'record' ? selection.ordinal : null
      },
    })
  }, [app, words, controller])
  return (
    <div ref={cover} className={styles.cover} data-dragging={grip !== null || undefined}>
      {grip ? <Ghost grip={grip} /> : null}
    </div>
  )
}

function Ghost({ grip }: { readonly grip: Grip }): ReactNode {
  const words = useWords(DELIVERY_TEXTS)
  const { x0, y0, x1, y, atMs, arrow } = grip
  const label = words.t('drag', { s: words.seconds(atMs), span: words.duration(atMs - arrow.sentAt) })
  const by = Number.isNaN(arrow.arrivesAt) ? 0 : atMs - arrow.arrivesAt
  const shift = by === 0 ? '' : words.t(by > 0 ? 'late' : 'soon', { span: words.duration(Math.abs(by)) })
  const left = x1 > x0 ? x1 - LABEL_PX - 16 : x1 + 16
  return (
    <>
      <svg className={styles.ghost} aria-hidden="true">
        <rect className={styles.legal} x={x1 - 10} y={y0} width="20" height="100%" rx="10" />
        <path className={styles.way} d={`M${x0} ${y0}L${x1} ${y}`} />
        <circle className={styles.tip} cx={x1} cy={y} r="7" />
      </svg>
      <p className={styles.caption} style={{ left: Math.max(4, left), top: y + 14, maxWidth: LABEL_PX }}>
        {label} {shift === '' ? null : <b>{shift}</b>}
      </p>
    </>
  )
}
