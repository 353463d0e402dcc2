/** Writes a frame of the opening scene into its markup, as attributes and numbers from which `scene.css` draws it. */
import type { Placement } from '#narration/launchSteps/placement.ts'
import { element, find, setDots, setPlayButton } from '../controls.ts'
import type { StoryWords } from '../storyWords.ts'
import { type Beat, captionOf, type Frame } from './frames.ts'

export interface SceneState {
  readonly cpus: number
  readonly placement: Placement | null
  /** The frames so far; the last is the current one. */
  readonly frames: readonly Frame[]
  readonly isPlaying: boolean
}

/** A waiting app gets no further than the choice. */
const PROGRESS: Readonly<Record<Beat, number>> = { request: 1, offers: 2, choice: 3, waiting: 3, launch: 4, running: 5 }

function drawOffers(host: HTMLElement, cpus: number, { offers, runsOn }: Placement, words: StoryWords): void {
  for (const { agent, cpus: offered, missingCpus } of offers) {
    const group = find(host, `[data-host="${agent}"]`)
    group.style.setProperty('--offered', String(offered))
    group.style.setProperty('--needed', String(cpus))
    group.toggleAttribute('data-short', missingCpus > 0)
    group.toggleAttribute('data-chosen', agent === runsOn)
    find(group, '.verdict').textContent = words.say(missingCpus > 0 ? 'scene.short' : 'scene.fits', {
      cpus: words.cpus(missingCpus),
    })
    if (agent !== runsOn) continue
    for (const name of ['--index', '--cpus-before'])
      find(host, '.app').style.setProperty(name, group.style.getPropertyValue(name))
  }
}

export function drawScene(host: HTMLElement, state: SceneState, words: StoryWords): void {
  const { cpus, placement, frames, isPlaying } = state
  const { beat, name, ms } = frames.at(-1) as Frame
  Object.assign(host.dataset, { opening: beat, frame: name, reached: frames.map((one) => one.name).join(' ') })
  host.style.setProperty('--needed', String(cpus))
  // During a new request, the offers of the previous size fade out as they were.
  if (placement && beat !== 'request') drawOffers(host, cpus, placement, words)
  const [caption, text] = [find(host, '.caption'), captionOf(beat, cpus, placement, words)]
  if (caption.textContent !== text) caption.replaceChildren(element('span', '', text))
  setDots(find(host, '.dots'), PROGRESS.running, PROGRESS[beat])
  setPlayButton(find(host, '[data-do="loop"]'), isPlaying ? 'pause' : ms ? 'play' : 'again', words)
}
