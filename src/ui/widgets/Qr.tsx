/** Shows a text as a QR code. It is black on white in every theme, so that cameras can read it. */
import { type ReactNode, useMemo } from 'react'
import { encode } from 'uqr'

/** Maximum length of the text: phones cannot read larger codes from a screen. */
export const MAX_QR_LENGTH = 1200
/** Readers fail on smaller squares, and on squares of unequal width. */
const MIN_SQUARE_PIXELS = 3

/** The side in CSS px that is closest below `sizePx`, if each square has a whole number of the screen's pixels. */
export function sideOnScreen(squares: number, sizePx: number, pixelRatio: number): number {
  return (squares * Math.max(MIN_SQUARE_PIXELS, Math.floor((sizePx * pixelRatio) / squares))) / pixelRatio
}

interface QrProps {
  readonly text: string
  readonly sizePx: number
  /** On paper, a code has exactly its size. */
  readonly isForScreen?: boolean
}

export function Qr({ text, sizePx, isForScreen = false }: QrProps): ReactNode {
  const { data, size } = useMemo(() => encode(text, { ecc: 'L', border: 2 }), [text])
  const path = data.flatMap((row, y) => row.flatMap((dark, x) => (dark ? [`M${x} ${y}h1v1h-1z`] : []))).join('')
  const side = isForScreen ? sideOnScreen(size, sizePx, devicePixelRatio) : sizePx
  return (
    <svg width={side} height={side} viewBox={`0 0 ${size} ${size}`} aria-hidden="true" shapeRendering="crispEdges">
      <rect fill="white" width={size} height={size} />
      <path fill="black" d={path} />
    </svg>
  )
}
