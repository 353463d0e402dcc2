/** The closing thought and the links, next to the whole run. */
import { LAB_LINKS, type LabLink } from './labLinks.ts'
import { inHalves } from './halves.ts'
import type { StoryMessage } from '#derive/story/messages.ts'
import type { StoryWords } from './storyWords.ts'

function element(tag: string, className: string, text = ''): HTMLElement {
  const made = document.createElement(tag)
  if (className !== '') made.className = className
  made.textContent = text
  return made
}

const CHEVRON = '<svg viewBox="0 0 20 20" aria-hidden="true"><path d="M8 5l5 5-5 5"/></svg>'

function labLinkOf(door: LabLink, index: number, { say }: StoryWords): HTMLElement {
  const made = element('button', 'door')
  made.setAttribute('type', 'button')
  made.dataset['do'] = `door.${door.id}`
  made.style.setProperty('--turn', String(index))
  // The markup contains only the project's own drawings, no text of a run or user.
  made.innerHTML = `<svg class="sketch" viewBox="0 0 72 48" aria-hidden="true">${door.picture}</svg>${CHEVRON}`
  made.firstElementChild?.after(element('b', '', say(door.title)), inHalves(element('span', ''), say(door.about)))
  return made
}

function link(action: string, text: string): HTMLElement {
  const made = element('button', 'quiet', text)
  made.setAttribute('type', 'button')
  made.dataset['do'] = action
  return made
}

/** The picture as a list of messages, for screen readers. */
function listOf(messages: readonly StoryMessage[], words: StoryWords): HTMLElement {
  const list = element('ol', 'unseen')
  const ends = ({ from, to }: StoryMessage): string => words.say('from', { from: words.say(from), to: words.say(to) })
  list.append(...messages.map((message) => element('li', '', `${ends(message)}${words.means(message)}`)))
  return list
}

/** Writes the content once for each language, so that the focus is kept. */
export function writeEnd(host: HTMLElement, messages: readonly StoryMessage[], words: StoryWords): void {
  if (host.dataset['lang'] === words.lang || messages.length < 2) return
  host.dataset['lang'] = words.lang
  const { say } = words
  const thought = element('h1', 'thought', say('thought'))
  thought.tabIndex = -1
  const doors = element('nav', 'doors')
  doors.append(...LAB_LINKS.map((door, i) => labLinkOf(door, i, words)))
  const again = element('div', 'again')
  again.append(link('again', say('again')), link('share', say('share')))
  host.replaceChildren(thought, element('p', 'levels', say('levels')), listOf(messages, words), doors, again)
}
