/** DOM helpers of the landing page, and updates of its buttons, progress dots and static texts. */
import type { StoryState } from './player.ts'
import type { StoryWords } from './storyWords.ts'

const ICONS = {
  pause: 'M7.5 5v10M12.5 5v10',
  play: 'M7 4.5v11l8.5-5.5z',
  again: 'M4.5 10a5.5 5.5 0 105.5-5.5H6.5M9 2L6.5 4.5 9 7',
} as const

export function element(tag: string, className: string, text = ''): HTMLElement {
  const node = document.createElement(tag)
  if (className !== '') node.className = className
  node.textContent = text
  return node
}

export function find(host: HTMLElement, selector: string): HTMLElement {
  const found = host.querySelector<HTMLElement>(selector)
  if (!found) throw new Error(`Broken assumption: the page has ${selector}`)
  return found
}

/** Labels a toggle button with the action that it would perform. */
export function setPlayButton(button: HTMLElement, name: keyof typeof ICONS, { say }: StoryWords): void {
  if (button.dataset['icon'] !== name) {
    button.dataset['icon'] = name
    button.innerHTML = `<svg viewBox="0 0 20 20" aria-hidden="true"><path d="${ICONS[name]}" class="${name}"/></svg>`
  }
  button.setAttribute('aria-label', say(name))
}

/** Shows `count` progress dots. `now` is the current step, from 1. */
export function setDots(list: HTMLElement, count: number, now: number): void {
  while (list.children.length < count) list.append(document.createElement('li'))
  for (const [i, dot] of list.querySelectorAll('li').entries()) {
    if (i + 1 === now) dot.dataset['state'] = 'now'
    else dot.dataset['state'] = i + 1 < now ? 'done' : 'ahead'
  }
}

/** Translates all texts that do not depend on the run. */
export function translate(host: HTMLElement, { staticText }: StoryWords): void {
  for (const one of host.querySelectorAll<HTMLElement>('[data-word]'))
    one.textContent = staticText(one.dataset['word'] ?? '')
  for (const one of host.querySelectorAll<HTMLElement>('[data-name]'))
    one.setAttribute('aria-label', staticText(one.dataset['name'] ?? ''))
}

export function setControls(host: HTMLElement, state: StoryState, count: number, words: StoryWords): void {
  setDots(find(host, '.foot .dots'), count, state.n)
  setPlayButton(find(host, '[data-do="play"]'), state.isPlaying ? 'pause' : 'play', words)
  find(host, '[data-do="more"]').setAttribute('aria-expanded', String(state.isCardExpanded))
}
