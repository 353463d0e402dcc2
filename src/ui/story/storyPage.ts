/**
 * Controller of the landing page: an animated opening, then the story (phase `told`), which explains one launch.
 * `narrated` are the twelve explained messages. `laterUpdates` report TASK_RUNNING, and are only animated.
 */
import { type StoryMessage, storyOf } from '#derive/story/messages.ts'
import type { LabHandover } from '#store/session/handover.ts'
import { boxTexts, LAUNCH_STEP } from './boxes.ts'
import { fitCard, placeCard, writeCard } from './card.ts'
import { cardPlace } from './cardPlace.ts'
import { find, setControls, setDots, setPausable, translate } from './controls.ts'
import { writeEnd } from './endView.ts'
import type { StoryRun } from './engine.ts'
import { FIRST_MS, Loop, type LoopView } from './loop.ts'
import { renderSvgNodes } from '../diagram/nodes.ts'
import { openingPicture } from './openingView.ts'
import { type StoryLayout, measureStoryLayout } from './places.ts'
import {
  reduceStory,
  LATER_UPDATES_MS,
  FLIGHT_MS,
  readingTimeMs,
  OPENING,
  type StoryEvent,
  type StoryState,
} from './player.ts'
import { gridOf } from './sequence.ts'
import { type StoryWords, storyWords } from './storyWords.ts'
import { stepPicture } from './stepView.ts'
import { wholePicture } from './wholeView.ts'
import type { Lang } from '#content/locales/words.ts'

/** First message of every launch, animated while the simulator starts. `messages.test.ts` checks it against a run. */
export const FIRST_MESSAGE: StoryMessage = {
  sent: -1,
  delivered: -1,
  step: 1,
  from: 'client',
  to: 'scheduler',
  meaning: { is: 'finds' },
}

const STEPS = 12
/** Index of the message at which the opening stands still if the user prefers reduced motion. */
const STILL_MESSAGE_INDEX = 5
/** Same duration as `--time-slow-2` in the theme. */
const GLIDE_MS = 700

export class StoryPage {
  state: StoryState = OPENING
  words: StoryWords
  narrated: readonly StoryMessage[] = [FIRST_MESSAGE]
  private laterUpdates: readonly StoryMessage[] = []
  private loopView: LoopView = { at: -1, hasLastArrived: false }
  private timer: ReturnType<typeof setTimeout> | null = null
  /** Whether the map (component boxes) is sliding from the opening's layout to the story's; it has no arrows then. */
  private isGliding = false
  private readonly loop: Loop
  readonly host: HTMLElement
  readonly run: StoryRun
  /** Whether the user prefers reduced motion. */
  private readonly isMotionReduced: boolean

  constructor(host: HTMLElement, run: StoryRun, lang: Lang, isMotionReduced: boolean) {
    this.host = host
    this.run = run
    this.isMotionReduced = isMotionReduced
    this.words = storyWords(lang)
    this.loop = new Loop(
      () => this.narrated.length,
      (view) => {
        if (this.loopView.at < 0) performance.mark('first message')
        this.loopView = view
        this.render()
      },
    )
  }

  /** Shows the opening, or the layout of the phase in the address until the run is known. */
  start(phase: StoryState['phase']): void {
    if (phase !== 'opening') this.host.dataset['phase'] = phase
    else {
      const firstPaintMs = performance.getEntriesByName('first-contentful-paint')[0]?.startTime ?? performance.now()
      if (!this.isMotionReduced) this.loop.start(Math.max(0, FIRST_MS - (performance.now() - firstPaintMs)))
      this.render()
    }
  }

  /** Called when the run has ended: the story continues with the run's messages. */
  onRunFinished(): void {
    const { narrated, laterUpdates } = storyOf(this.run.trace)
    this.narrated = narrated
    this.laterUpdates = laterUpdates
    if (this.isMotionReduced)
      this.loopView = { at: Math.min(STILL_MESSAGE_INDEX, narrated.length - 1), hasLastArrived: false }
    this.render()
  }

  setLang(lang: Lang): void {
    this.words = storyWords(lang)
    translate(this.host, this.words)
    this.render()
  }

  toggleLoop(): void {
    if (this.loop.isRunning) this.loop.stop()
    else this.loop.start()
    this.render()
  }

  send(event: StoryEvent): void {
    const { host, state: before } = this
    const next = reduceStory(before, event, STEPS)
    this.state = this.isMotionReduced ? { ...next, isMoving: false } : next
    this.isGliding = before.phase === 'opening' && this.state.isMoving && event.do === 'next'
    if (this.state.phase === 'opening' && before.phase !== 'opening' && !this.isMotionReduced) this.loop.start()
    if (this.state.phase !== 'opening') this.loop.reset()
    // Skips the rest of the end's entrance animation if the user continues during it.
    host.toggleAttribute('data-settled', before.phase === 'end' && this.state.phase === 'end' && !before.isMoving)
    this.render()
    this.scheduleNext()
  }

  /** Schedules a message's arrival or, while playing, the next message after the sentence's reading time. */
  private scheduleNext(): void {
    if (this.timer !== null) clearTimeout(this.timer)
    const { phase, isMoving, isPlaying, n } = this.state
    const after = (ms: number, event: StoryEvent): void => {
      this.timer = setTimeout(() => this.send(event), ms)
    }
    const message = this.narrated[n - 1]
    if (this.isGliding) this.timer = setTimeout(() => this.endGlide(), GLIDE_MS)
    else if (isMoving) after(phase === 'end' ? LATER_UPDATES_MS : FLIGHT_MS, { do: 'arrive' })
    else if (isPlaying && message) after(readingTimeMs(this.words.sentenceFor(message)), { do: 'next' })
  }

  /** Called when the map has reached its position: the first message is sent. */
  private endGlide(): void {
    this.isGliding = false
    this.render()
    this.scheduleNext()
  }

  render(): void {
    const { host, state, words } = this
    const showsLaterUpdates = state.phase === 'end' && state.isMoving
    const phase = showsLaterUpdates ? 'told' : state.phase
    if (host.dataset['phase'] !== phase) host.dataset['phase'] = phase
    host.dataset['moving'] = String(state.isMoving)
    host.dataset['gliding'] = String(this.isGliding)
    host.dataset['loop'] = String(this.loop.isRunning)
    setControls(host, state, STEPS, words)
    setDots(find(host, '.loop .dots'), STEPS, this.loopView.at + 1)
    setPausable(find(host, '[data-do="loop"]'), this.loop.isRunning, words)
    this.writeBoxes()
    if (phase === 'end') writeEnd(find(host, '.end'), [...this.narrated, ...this.laterUpdates], words)
    this.drawPicture(phase, showsLaterUpdates)
  }

  private drawPicture(phase: StoryState['phase'], showsLaterUpdates: boolean): void {
    const { host, words, narrated } = this
    const picture = host.querySelector('.picture') as SVGSVGElement
    const layout = measureStoryLayout(host)
    if (phase === 'told' && !this.isGliding)
      return this.drawStep(picture, layout, showsLaterUpdates ? this.laterUpdates : [])
    writeCard(find(host, '.say'), null, words)
    if (this.isGliding) renderSvgNodes(picture, [])
    else if (phase === 'opening') renderSvgNodes(picture, openingPicture(narrated, this.loopView, layout, words))
    else renderSvgNodes(picture, wholePicture(narrated, this.laterUpdates, layout, words))
  }

  private drawStep(picture: SVGSVGElement, layout: StoryLayout, laterUpdates: readonly StoryMessage[]): void {
    const { host, words, narrated, state } = this
    const message = narrated[state.n - 1]
    if (!message) return
    const grid = gridOf(layout.sequenceArea, narrated.length, words)
    const card = find(host, '.say')
    const showsCard = !state.isMoving
    const more = state.isOpen ? words.explain(message) : ''
    writeCard(card, showsCard ? { message, n: state.n, count: STEPS, more } : null, words)
    const place = showsCard ? cardPlace(narrated, state.n, layout, grid, fitCard(card)) : null
    if (place) placeCard(card, place)
    renderSvgNodes(
      picture,
      stepPicture({ narrated, grid, n: state.n, isMoving: state.isMoving, laterUpdates }, layout, words, place),
    )
  }

  private writeBoxes(): void {
    const { host, state, narrated } = this
    const isOpening = state.phase === 'opening'
    const arrived = isOpening
      ? this.loopView.at + (this.loopView.hasLastArrived ? 1 : 0)
      : state.n - (state.isMoving ? 1 : 0)
    const past = narrated.slice(0, Math.max(0, state.phase === 'end' ? narrated.length : arrived))
    const texts = boxTexts({ trace: this.run.trace, agent: 'agent-1', past, isOpening }, this.words)
    const currentMessage = narrated[isOpening ? this.loopView.at : state.n - 1]
    for (const box of host.querySelectorAll<HTMLElement>('.box')) {
      const text = find(box, 'small')
      const role = text.dataset['at'] as keyof typeof texts
      if (text.textContent !== texts[role]) text.textContent = texts[role]
      box.toggleAttribute('data-unborn', (role === 'executor' || role === 'task') && past.length < LAUNCH_STEP)
      box.toggleAttribute('data-acts', role === currentMessage?.from)
      const isRunningTask = role === 'task' && past.length === STEPS
      box.toggleAttribute('data-up', isRunningTask)
      box.toggleAttribute(
        'data-dim',
        state.phase === 'told' && !isRunningTask && role !== currentMessage?.from && role !== currentMessage?.to,
      )
    }
  }

  /** Stops all timers. */
  stopTimers(): void {
    this.loop.stop()
    if (this.timer !== null) clearTimeout(this.timer)
  }

  /** The trace record at which the full simulator (the lab) should open; empty during the opening. */
  handoverHere(): LabHandover {
    const message = this.state.phase === 'opening' ? undefined : this.narrated[this.state.n - 1]
    return message && message.delivered >= 0 ? { record: message.delivered } : {}
  }
}
