/**
 * Controller of the landing page, which tells the story of one app's launch over a map of component boxes. Its phases:
 * - `opening`: the start screen. An `OpeningScene` plays a launch of its own there.
 * - `told`: the guided tour. The arrow of message number `state.n` (from 1) is animated (`state.isMoving`), and a card
 *   explains it.
 * - `end`: the TASK_RUNNING updates are animated (`state.isMoving` again), and then the whole launch is shown.
 */
import { FIRST_MESSAGE, type StoryMessage, storyOf } from '#derive/story/messages.ts'
import type { LabHandover } from '#store/session/handover.ts'
import { boxTexts, EXECUTOR_LAUNCH_STEP } from './boxes.ts'
import { newcomerOf, writeCard } from './card.ts'
import { find, setControls, translate } from './controls.ts'
import { writeEnd } from './endView.ts'
import type { StoryRun } from './engine.ts'
import { renderSvgNodes, type SvgNode } from '../diagram/nodes.ts'
import { OpeningScene } from './opening/scene.ts'
import { measureStoryLayout } from './places.ts'
import { reduceStory, readingTimeMs, OPENING, type StoryEvent, type StoryState } from './player.ts'
import { gridOf } from './sequence.ts'
import { type StoryWords, storyWords } from './storyWords.ts'
import { addStepStyles } from './stepStyles.ts'
import { stepPicture } from './stepView.ts'
import { wholePicture } from './wholeView.ts'
import type { Lang } from '#content/locales/words.ts'

/** Number of messages in the tour. The controls show it before the launch is simulated. */
const MESSAGE_COUNT = 12
const FLIGHT_MS = 1000
const LATER_UPDATES_MS = 2000

/** The end begins with the animation of the later updates, which still uses the layout of `told`. */
const showsLaterUpdates = ({ phase, isMoving }: StoryState): boolean => phase === 'end' && isMoving
const displayedPhase = (state: StoryState): StoryState['phase'] => (showsLaterUpdates(state) ? 'told' : state.phase)

export class StoryPage {
  state: StoryState = OPENING
  words: StoryWords
  /** The messages that the tour explains. Only the first is known until the launch is simulated. */
  narrated: readonly StoryMessage[] = [FIRST_MESSAGE]
  /** The TASK_RUNNING updates that follow those messages. They get no cards. */
  private laterUpdates: readonly StoryMessage[] = []
  private timer: ReturnType<typeof setTimeout> | undefined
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
    const { narrated, laterUpdates } = storyOf(this.run.trace)
    this.narrated = narrated
    this.laterUpdates = laterUpdates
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
    const next = reduceStory(before, event, MESSAGE_COUNT)
    this.state = this.isMotionReduced ? { ...next, isMoving: false } : next
    const { phase } = this.state
    const wasOpening = host.dataset['phase'] === 'opening'
    if (phase !== 'opening') this.scene.stop()
    else if (!wasOpening) this.scene.start()
    if (phase !== before.phase) scrollTo(0, 0)
    // If the user presses Next again at the end, `data-settled` makes the CSS skip the rest of the entrance animation.
    const staysAtEnd = displayedPhase(before) === 'end' && phase === 'end'
    host.toggleAttribute('data-settled', staysAtEnd)
    this.render()
    this.scheduleNext()
  }

  /** Schedules a message's arrival or, while playing, the next message after the sentence's reading time. */
  private scheduleNext(): void {
    clearTimeout(this.timer)
    const { phase, isMoving, isPlaying, n } = this.state
    const sendAfter = (ms: number, event: StoryEvent): void => {
      this.timer = setTimeout(() => this.send(event), ms)
    }
    const message = this.narrated[n - 1]
    const newcomer = newcomerOf(this.narrated, n)
    const introduction = newcomer ? this.words.say(`meet.${newcomer}`) : ''
    if (isMoving) sendAfter(phase === 'end' ? LATER_UPDATES_MS : FLIGHT_MS, { do: 'arrive' })
    else if (isPlaying && message)
      sendAfter(readingTimeMs(`${this.words.sentenceFor(message)} ${introduction}`), { do: 'next' })
  }

  private showPhase(phase: StoryState['phase']): void {
    if (phase !== 'opening') addStepStyles()
    if (this.host.dataset['phase'] !== phase) this.host.dataset['phase'] = phase
  }

  render(): void {
    const { host, state, words } = this
    const phase = displayedPhase(state)
    this.showPhase(phase)
    if (phase === 'opening') return this.scene.render()
    setControls(host, state, MESSAGE_COUNT, words)
    this.writeBoxes()
    if (phase === 'end') writeEnd(find(host, '.end'), [...this.narrated, ...this.laterUpdates], words)
    renderSvgNodes(host.querySelector('.picture') as SVGSVGElement, this.layOutCardAndPicture(phase))
  }

  /** Writes the card, and returns the picture above it. */
  private layOutCardAndPicture(phase: StoryState['phase']): readonly SvgNode[] {
    const { host, words, narrated, state } = this
    const { n, isMoving } = state
    const message = phase === 'told' ? narrated[n - 1] : undefined
    const more = message && state.isCardExpanded ? words.explain(message) : ''
    const sentence = message && { message, n, count: MESSAGE_COUNT, newcomer: newcomerOf(narrated, n), more }
    writeCard(find(host, '.step-card'), sentence ?? null, words)
    const layout = measureStoryLayout(host)
    if (phase === 'end') return wholePicture(narrated, this.laterUpdates, layout, words)
    if (!message) return []
    const grid = gridOf(layout.sequenceArea, MESSAGE_COUNT, words)
    const laterUpdates = showsLaterUpdates(state) ? this.laterUpdates : []
    return stepPicture({ narrated, grid, n, isMoving, laterUpdates }, layout, words)
  }

  /** The newest message on the screen, and all messages that have arrived. */
  private progress() {
    const { state, narrated } = this
    const index = state.n - 1
    const isInFlight = state.phase === 'told' && state.isMoving
    const arrivedCount = isInFlight ? Math.max(0, index) : index + 1
    return { currentMessage: narrated[index], arrived: narrated.slice(0, arrivedCount) }
  }

  private writeBoxes(): void {
    const { host, state } = this
    const { currentMessage, arrived } = this.progress()
    const texts = boxTexts({ trace: this.run.trace, past: arrived }, this.words)
    const hasExecutor = arrived.length >= EXECUTOR_LAUNCH_STEP
    for (const box of host.querySelectorAll<HTMLElement>('.box')) {
      const text = find(box, 'small')
      // In story.html, `data-at` names the component that a box's text is about.
      const component = text.dataset['at'] as keyof typeof texts
      if (text.textContent !== texts[component]) text.textContent = texts[component]
      box.toggleAttribute('data-not-started', (component === 'executor' || component === 'task') && !hasExecutor)
      box.toggleAttribute('data-sending', component === currentMessage?.from)
      const isRunningTask = component === 'task' && arrived.length === MESSAGE_COUNT
      box.toggleAttribute('data-running', isRunningTask)
      const isInvolved = isRunningTask || component === currentMessage?.from || component === currentMessage?.to
      box.toggleAttribute('data-dim', state.phase === 'told' && !isInvolved)
    }
  }

  stopTimers(): void {
    this.scene.stop()
    clearTimeout(this.timer)
  }

  /** Where the full simulator (the lab) should open: at the delivery of the tour's current message, if any. */
  currentHandover(): LabHandover {
    const message = this.state.phase === 'opening' ? undefined : this.narrated[this.state.n - 1]
    // `delivered` is an index in the simulation's event log, or -1 until the launch is simulated.
    return message && message.delivered >= 0 ? { record: message.delivered } : {}
  }
}
