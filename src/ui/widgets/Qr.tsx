/** Shows a text as a QR code. It is black on white in every theme, so that cameras can read it. */
import type { ReactNode } from 'react'
import { encode } from 'uqr'

/** Maximum length of the text: phones cannot read larger codes from a screen. */
export const MAX_QR_LENGTH = 1200

export function Qr({ text, sizePx }: { readonly text: string; readonly sizePx: number }): ReactNode {
  const { data, size } = encode(text, { ecc: 'L', border: 2 })
  const path = data.flatMap((row, y) => row.flatMap((dark, x) => (dark ? [`M${x} ${y}h1v1h-1z`] : []))).join('')
  return (
    <svg width={sizePx} height={sizePx} viewBox={`0 0 ${size} ${size}`} aria-hidden="true" shapeRendering="crispEdges">
      <rect fill="white" width={size} height={size} />
      <path fill="black" d={path} />
    </svg>
  )
}
