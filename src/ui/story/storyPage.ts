/**
 * Controller of the landing page, which tells the story of one app's launch over a map of component boxes. Its phases:
 * - `opening`: the start screen. An `OpeningScene` plays a launch of its own there.
 * - `told`: the guided tour. The arrow of message number `state.n` (from 1) is animated (`state.isMoving`), and a card
 *   explains it.
 * - `end`: the whole launch is shown.
 */
import { FIRST_MESSAGE, STEP_COUNT, type StoryMessage, storyOf } from '#narration/launchSteps/messages.ts'
import type { LabHandover } from '#store/session/handover.ts'
import { setVisibleTimeout } from '#store/playback/visibleTimeout.ts'
import { writeBoxes } from './boxes.ts'
import { newcomerOf, writeCard } from './card.ts'
import { element, find, setControls, translate } from './controls.ts'
import { writeEnd } from './endView.ts'
import type { StoryRun } from './engine.ts'
import { renderSvgNodes } from '../diagram/nodes.ts'
import { OpeningScene } from './opening/scene.ts'
import { mapPicture } from './mapDrawing.ts'
import { fitDrawing } from './places.ts'
import { reduceStory, readingTimeMs, OPENING, type StoryEvent, type StoryState } from './player.ts'
import { type Progress, progressOf } from './progress.ts'
import { sequencePicture } from './sequence.ts'
import { type StoryWords, storyWords } from './storyWords.ts'
import { addStepStyles } from './stepStyles.ts'
import type { Lang } from '#content/locales/words.ts'

const FLIGHT_MS = 1000

export class StoryPage {
  state: StoryState = OPENING
  words: StoryWords
  /** The messages that the tour explains. Only the first is known until the launch is simulated. */
  narrated: readonly StoryMessage[] = [FIRST_MESSAGE]
  /** Gets the events of autoplay. `input.ts` replaces it, so that they update the address as a click does. */
  onTimer = (event: StoryEvent): void => this.send(event)
  private cancelTimer: (() => void) | undefined
  readonly scene: OpeningScene
  readonly host: HTMLElement
  readonly run: StoryRun
  private readonly isMotionReduced: boolean

  constructor(host: HTMLElement, run: StoryRun, lang: Lang, isMotionReduced: boolean) {
    this.host = host
    this.run = run
    this.isMotionReduced = isMotionReduced
    this.words = storyWords(lang)
    this.scene = new OpeningScene(find(host, '.scene'), run, () => this.words, isMotionReduced)
  }

  /** Starts the opening. If the page opens in a later phase, only sets its layout, as nothing is simulated yet. */
  start(phase: StoryState['phase']): void {
    if (phase !== 'opening') this.showPhase(phase)
    else {
      // The first frame counts from the first paint, so that the time to load this script does not add to it.
      const firstPaintMs = performance.getEntriesByName('first-contentful-paint')[0]?.startTime ?? performance.now()
      this.scene.start(performance.now() - firstPaintMs)
    }
  }

  /** Called when the launch is simulated: the story continues with the run's messages. */
  onRunFinished(): void {
    this.narrated = storyOf(this.run.trace)
    this.render()
    if (!this.state.isMoving) this.scheduleNext() // Playing may have been waiting for the messages.
  }

  setLang(lang: Lang): void {
    this.words = storyWords(lang)
    translate(this.host, this.words)
    this.render()
  }

  /** Applies an event from a control or a timer, such as `next`, renders the result and sets the next timer. */
  send(event: StoryEvent): void {
    const { host, state: before } = this
    const next = reduceStory(before, event, STEP_COUNT)
    this.state = this.isMotionReduced ? { ...next, isMoving: false } : next
    const { phase } = this.state
    const wasOpening = host.dataset['phase'] === 'opening'
    if (phase !== 'opening') this.scene.stop()
    else if (!wasOpening) this.scene.start()
    if (phase !== before.phase) scrollTo(0, 0)
    // If the user presses Next again at the end, `data-settled` makes the CSS skip the rest of the entrance animation.
    const staysAtEnd = before.phase === 'end' && phase === 'end'
    host.toggleAttribute('data-settled', staysAtEnd)
    this.render()
    this.scheduleNext()
  }

  /** Schedules a message's arrival or, while playing, the next message after the sentence's reading time. */
  private scheduleNext(): void {
    this.cancelTimer?.()
    const { isMoving, isPlaying, n } = this.state
    const sendAfter = (ms: number, event: StoryEvent): void => {
      this.cancelTimer = setVisibleTimeout(() => this.onTimer(event), ms)
    }
    const message = this.narrated[n - 1]
    const newcomer = newcomerOf(this.narrated, n)
    const introduction = newcomer ? this.words.say(`meet.${newcomer}`) : ''
    if (isMoving) sendAfter(FLIGHT_MS, { do: 'arrive' })
    else if (isPlaying && message)
      sendAfter(readingTimeMs(`${this.words.sentenceFor(message)} ${introduction}`), { do: 'next' })
  }

  private showPhase(phase: StoryState['phase']): void {
    if (phase !== 'opening') addStepStyles()
    if (this.host.dataset['phase'] !== phase) this.host.dataset['phase'] = phase
  }

  render(): void {
    const { host, state, words, narrated } = this
    const { phase } = state
    this.showPhase(phase)
    if (phase === 'opening') return this.scene.render()
    setControls(host, state, STEP_COUNT, words)
    const progress = progressOf(state, narrated)
    if (phase === 'end') writeEnd(find(host, '.end'), progress, words)
    // The card comes first, because its explanation takes space from the drawings.
    const { n } = state
    const message = phase === 'told' ? narrated[n - 1] : undefined
    const more = message && state.isCardExpanded ? words.explain(message) : ''
    const sentence = message && { message, n, count: STEP_COUNT, newcomer: newcomerOf(narrated, n), more }
    writeCard(find(host, '.step-card'), sentence ?? null, words)
    if (phase === 'told') this.drawMap(progress)
    const svg = host.querySelector('.sequence .picture') as SVGSVGElement
    renderSvgNodes(svg, [sequencePicture(progress, fitDrawing(svg).size, words)])
  }

  private drawMap(progress: Progress): void {
    const map = find(this.host, '.map')
    writeBoxes(map, this.run.trace, progress, this.words)
    const svg = map.querySelector('.picture') as SVGSVGElement
    const { placeOf } = fitDrawing(svg)
    renderSvgNodes(
      svg,
      mapPicture(progress, (name) => placeOf(find(map, `.${name}`)), this.words),
    )
  }

  showFailure({ message }: Error): void {
    this.stopTimers()
    this.render()
    const advice = element('b', '', this.words.say('failed'))
    advice.dataset['word'] = 'failed'
    const alert = element('div', 'failure')
    alert.setAttribute('role', 'alert')
    alert.append(advice, element('p', '', message.split('\n')[0]))
    this.host.append(alert)
  }

  stopTimers(): void {
    this.scene.stop()
    this.cancelTimer?.()
  }

  /** Where the full simulator (the lab) should open: at the delivery of the tour's current message, if any. */
  currentHandover(): LabHandover {
    const message = this.state.phase === 'opening' ? undefined : this.narrated[this.state.n - 1]
    // `delivered` is an index in the simulation's event log, or -1 until the launch is simulated.
    return message && message.delivered >= 0 ? { record: message.delivered } : {}
  }
}
