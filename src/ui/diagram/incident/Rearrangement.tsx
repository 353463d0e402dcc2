/**
 * Animates a change of the open chapters or their folds as one move. Rows and lines that stay slide from their old
 * places, collapsing rows fade on their way into their fold, and all that is new fades in.
 */
import { Component, type RefObject } from 'react'
import { beforePaint, placedRowOf } from '../listElements.ts'

const TIMING = { duration: 400, easing: 'ease-in-out' }
const FADE_IN = { opacity: [0, 0, 1], offset: [0, 0.6, 1] }

interface Props {
  readonly area: RefObject<HTMLElement | null>
  readonly openIds: readonly string[]
  /** Changes when rows collapse or expand. */
  readonly foldsKey: string
  readonly isAnimated: boolean
}

type Places = ReadonlyMap<string, { readonly element: Element; readonly y: number }>

/** The rows and the chapters' lines by their ids, with their positions in the area's view. */
function placesIn(area: HTMLElement): Places {
  const view = area.getBoundingClientRect()
  const yOf = (element: Element) => ((element.getBoundingClientRect().top - view.top) * area.offsetHeight) / view.height
  const rows = [...area.querySelectorAll('[data-row]')].map(
    (element) => [placedRowOf(element).row.id, { element, y: yOf(element.firstElementChild ?? element) }] as const,
  )
  const lines = [...area.querySelectorAll('[data-chapter] > button')].map((element) => {
    const chapter = element.parentElement as HTMLElement
    // Above the view, a sticky line rests at the end of its chapter.
    const y = yOf(element) < 0 ? yOf(chapter) : yOf(element)
    return [chapter.dataset['chapter'] ?? '', { element, y }] as const
  })
  return new Map([...rows, ...lines])
}

/** Shows a copy of a row that is gone. Neither scripts nor screen readers must take it for a row. */
function slideInto(fold: Element, row: Element, distance: number): void {
  const copy = row.cloneNode(true) as Element
  for (const element of [copy, ...copy.querySelectorAll('*')])
    for (const name of element.getAttributeNames())
      if (/^(?:data-|aria-|role|tabindex)/.test(name)) element.removeAttribute(name)
  for (const text of copy.querySelectorAll('.time, .step, .phase')) text.remove()
  copy.classList.remove('current', 'selected')
  copy.setAttribute('aria-hidden', 'true')
  copy.setAttribute('data-not-exported', '') // It would keep its text in a picture of the redacted run.
  copy.setAttribute('transform', fold.getAttribute('transform') ?? '')
  fold.parentElement?.before(copy)
  const move = copy.animate({ translate: [`0 ${distance}px`, '0 0'], opacity: [1, 0.4, 0] }, TIMING)
  move.onfinish = () => copy.remove()
}

function animateFrom(area: HTMLElement, before: Places, isFolding: boolean): void {
  for (const animation of area.getAnimations({ subtree: true })) animation.finish()
  let hasMoved = false
  for (const [id, { element, y }] of placesIn(area)) {
    const old = before.get(id)
    const distance = Math.round((old?.y ?? y) - y)
    if (!old && isFolding) element.animate(FADE_IN, TIMING)
    if (distance !== 0) element.animate({ translate: [`0 ${distance}px`, '0 0'] }, TIMING)
    hasMoved ||= distance !== 0
    for (const member of (element.matches('[data-row]') && placedRowOf(element).row.members) || []) {
      const gone = before.get(member.id)
      if (gone && !gone.element.isConnected) slideInto(element, gone.element, gone.y - y)
    }
  }
  if (hasMoved || isFolding)
    for (const element of area.querySelectorAll('.ground, [data-picture]')) element.animate(FADE_IN, TIMING)
}

/** A class, because only `getSnapshotBeforeUpdate` can read the page just before React changes it. */
export class Rearrangement extends Component<Props> {
  override getSnapshotBeforeUpdate(previous: Props): Places | null {
    const { area, openIds, foldsKey, isAnimated } = this.props
    const hasChanged = previous.foldsKey !== foldsKey || previous.openIds.join() !== openIds.join()
    const isJump = !previous.openIds.some((id) => openIds.includes(id))
    return isAnimated && previous.isAnimated && hasChanged && !isJump && area.current ? placesIn(area.current) : null
  }

  override componentDidUpdate(previous: Props, _: unknown, before: Places | null): void {
    const area = this.props.area.current
    const isFolding = previous.foldsKey !== this.props.foldsKey
    if (area && before) beforePaint(area, 'animate', () => animateFrom(area, before, isFolding))
  }

  override render(): null {
    return null
  }
}
