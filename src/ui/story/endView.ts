/** The landing page's last screen: a conclusion (`thought`), and links (`doors`) into the full simulator, the lab. */
import { element } from './controls.ts'
import { LAB_LINKS, type LabLink } from './labLinks.ts'
import { appendInHalves } from './halves.ts'
import type { Progress } from './progress.ts'
import type { StoryWords } from './storyWords.ts'

const CHEVRON = '<svg viewBox="0 0 20 20" aria-hidden="true"><path d="M8 5l5 5-5 5"/></svg>'

function button(className: string, action: string, text = ''): HTMLElement {
  const node = element('button', className, text)
  node.setAttribute('type', 'button')
  node.dataset['do'] = action
  return node
}

function labLinkOf({ id, picture }: LabLink, index: number, { say }: StoryWords): HTMLElement {
  const key = `door.${id}` as const
  const node = button('door', key)
  node.style.setProperty('--turn', String(index)) // Staggers the links' entry animations.
  // The markup contains only the project's own drawings, no text of a run or user.
  node.innerHTML = `<svg class="sketch" viewBox="0 0 72 48" aria-hidden="true">${picture}</svg>${CHEVRON}`
  node.firstElementChild?.after(element('b', '', say(key)), appendInHalves(element('span', ''), say(`${key}.about`)))
  return node
}

/** The sequence diagram for screen readers. */
function spokenRows({ sent }: Progress, words: StoryWords): HTMLElement {
  const list = element('ol', 'unseen')
  list.append(...sent.map((message) => element('li', '', `${words.fromTo(message)}${words.labelFor(message)}`)))
  return list
}

/** Writes the content once for each language, so that the focus is kept. */
export function writeEnd(host: HTMLElement, progress: Progress, words: StoryWords): void {
  const isSimulated = progress.sent.length > 1 // Only the first message is known before the run is simulated.
  if (host.dataset['lang'] === words.lang || !isSimulated) return
  host.dataset['lang'] = words.lang
  const { say } = words
  const thought = element('h1', 'thought', say('thought'))
  thought.tabIndex = -1
  thought.dataset['mainFocus'] = ''
  const doors = element('nav', 'doors')
  doors.append(...LAB_LINKS.map((door, i) => labLinkOf(door, i, words)))
  const again = element('div', 'again')
  again.append(...(['back', 'again', 'share'] as const).map((action) => button('quiet', action, say(action))))
  const [levels, kubernetes] = [element('p', 'levels', say('levels')), element('p', 'kubernetes', say('kubernetes'))]
  const course = button('button main', 'course', say('course.take'))
  host.replaceChildren(thought, levels, spokenRows(progress, words), course, doors, kubernetes, again)
}
