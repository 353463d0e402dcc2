/** Names of the diagram's symbols: of the one under the pointer, or of all while the Help key is held. */
import { SIGN_TEXTS } from '#content/locales/features/signs.ts'
import { type ReactNode, useEffect, useState } from 'react'
import type { Controller } from '../diagram/controller.ts'
import { labelWidths } from '../widgets/textWidth.ts'
import { countedText } from '../diagram/draw/labels.ts'
import { linesInView, type SignInPage, signsInView } from '../diagram/signs.ts'
import { useApp, useWords } from '../widgets/context.ts'
import { useMoment } from '../widgets/moment.ts'
import { type Line, placedNames } from './placedNames.ts'
import { isUnderOther, textsOn } from './readTexts.ts'
import styles from './signs.module.css'
import { signText } from './signText.ts'

/** Time for which the name of a touched symbol stays. */
const STAYS_MS = 5000
const PADDING_PX = 14
const HALF_PX = 150
const EDGE_PX = 8

function Pointed({ sign, place }: SignInPage): ReactNode {
  const words = useWords()
  const say = useWords(SIGN_TEXTS).t
  const [isOver, setOver] = useState(false)
  useEffect(() => {
    const timer = setTimeout(() => setOver(true), STAYS_MS)
    return () => clearTimeout(timer)
  }, [])
  if (isOver) return null
  const middle = Math.max(HALF_PX + EDGE_PX, Math.min(place.left + place.width / 2, innerWidth - HALF_PX - EDGE_PX))
  // Above the symbol, or below it near the top of the window.
  const down = place.top < 120
  const style = down
    ? { left: middle, top: Math.min(place.top + place.height, innerHeight - 60) + EDGE_PX }
    : { left: middle, bottom: innerHeight - place.top + EDGE_PX }
  return (
    <output className={styles.line} style={style}>
      {signText(words, say, sign)}
    </output>
  )
}

function All({ controller }: { readonly controller: Controller }): ReactNode {
  const { panels } = useApp()
  const { t } = useWords(SIGN_TEXTS)
  useMoment()
  useEffect(() => {
    const end = (): void => panels.setState({ signs: false })
    document.addEventListener('pointerdown', end, { capture: true })
    return () => document.removeEventListener('pointerdown', end, { capture: true })
  }, [panels])
  const { drawn } = controller
  if (!drawn) return null
  const { body } = drawn
  const widthOf = labelWidths(body)
  const requests = signsInView(drawn).map(({ kind, places }) => {
    const text = countedText(t(`short.${kind}`), places.length)
    return { text, places, width: Math.ceil(widthOf(text)) + PADDING_PX }
  })
  const names = placedNames(requests, {
    within: body.getBoundingClientRect(),
    taken: textsOn(body),
    lines: linesInView(drawn),
    isCovered: (place) => isUnderOther(body, place),
  })
  return (
    <output className={styles.all}>
      <svg className={styles.leaders} aria-hidden="true">
        {names.map(({ text, leader }, i) => (leader ? <Leader key={`${i} ${text}`} line={leader} /> : null))}
      </svg>
      {names.map(({ text, left, top, width, height }, i) => (
        <span key={`${i} ${text}`} style={{ left, top, width, height }}>
          {text}
        </span>
      ))}
    </output>
  )
}

function Leader({ line: [from, to] }: { readonly line: Line }): ReactNode {
  return (
    <>
      <path d={`M${from.x} ${from.y}L${to.x} ${to.y}`} />
      <circle cx={to.x} cy={to.y} r="2.5" />
    </>
  )
}

interface Props {
  readonly pointed: SignInPage | 'all'
  readonly controller: Controller
}

export function Signs({ pointed, controller }: Props): ReactNode {
  return pointed === 'all' ? <All controller={controller} /> : <Pointed key={pointed.id} {...pointed} />
}
