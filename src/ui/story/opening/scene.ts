/** Plays the opening scene for the size that the visitor has chosen. */
import { OPENING_DECIDED_MS, openingScenario } from '#content/scenarios/opening.ts'
import { type Placement, placementOf } from '#narration/launchSteps/placement.ts'
import { setVisibleTimeout } from '#store/playback/visibleTimeout.ts'
import { find } from '../controls.ts'
import type { StoryRun } from '../engine.ts'
import type { StoryWords } from '../storyWords.ts'
import { DECIDING_FRAME, framesOf } from './frames.ts'
import { drawScene } from './sceneView.ts'

export class OpeningScene {
  /** By size. Null while the worker simulates it. */
  private readonly placements = new Map<number, Placement | null>()
  private cpus = 0
  /** May be ahead of the frames that are known; the scene then waits for its run. */
  private frameIndex = 0
  private isPlaying = false
  private cancelTimer: (() => void) | undefined
  private readonly host: HTMLElement
  private readonly run: Pick<StoryRun, 'simulate'>
  private readonly words: () => StoryWords
  private readonly isMotionReduced: boolean

  constructor(host: HTMLElement, run: Pick<StoryRun, 'simulate'>, words: () => StoryWords, isMotionReduced: boolean) {
    this.host = host
    this.run = run
    this.words = words
    this.isMotionReduced = isMotionReduced
    host.addEventListener('change', () => {
      // Screen readers hear the captions only of a run that the visitor has asked for.
      find(host, '.caption').setAttribute('aria-live', 'polite')
      this.start()
    })
  }

  /** `shownMs`: for how long the first frame has been on the screen already. */
  start(shownMs = 0): void {
    this.cpus = Number((find(this.host, 'input:checked') as HTMLInputElement).value)
    if (!this.placements.has(this.cpus)) void this.simulate(this.cpus)
    this.isPlaying = !this.isMotionReduced
    this.show(this.isMotionReduced ? DECIDING_FRAME : 0, shownMs)
  }

  stop(): void {
    this.isPlaying = false
    this.cancelTimer?.()
  }

  /** Pauses, resumes, or replays a scene that has ended. */
  toggle(): void {
    this.isPlaying = !this.isPlaying
    if (!this.isPlaying) this.show(this.frameIndex)
    else this.show((this.frameIndex + 1) % framesOf(this.placement).length)
  }

  render(): void {
    const { cpus, placement, isPlaying } = this
    const frames = framesOf(placement).slice(0, this.frameIndex + 1)
    drawScene(this.host, { cpus, placement, frames, isPlaying }, this.words())
  }

  private get placement(): Placement | null {
    return this.placements.get(this.cpus) ?? null
  }

  private async simulate(cpus: number): Promise<void> {
    this.placements.set(cpus, null)
    const trace = await this.run.simulate({ ...openingScenario(cpus), untilMs: OPENING_DECIDED_MS })
    const isAwaited = cpus === this.cpus && this.frameIndex >= framesOf(null).length
    this.placements.set(cpus, placementOf(trace))
    if (isAwaited) this.show(this.frameIndex)
  }

  private show(index: number, shownMs = 0): void {
    this.cancelTimer?.()
    this.frameIndex = index
    const frame = framesOf(this.placement)[index]
    if (frame && !frame.ms) this.isPlaying = false
    if (frame?.ms && this.isPlaying)
      this.cancelTimer = setVisibleTimeout(() => this.show(index + 1), frame.ms - shownMs)
    if (frame?.name === 'sent') performance.mark('first message')
    this.render()
  }
}
