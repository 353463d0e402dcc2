/** Synchronizes the scrolling of two diagrams: the one under the pointer leads, the other follows. */
import type { SideName } from '#derive/compare/whyDiffers.ts'
import type { Lens } from '#store/playback/playback.ts'
import type { Controller } from '../../../diagram/controller.ts'

export class Linked {
  private readonly controllers: Record<SideName, Controller | null> = { left: null, right: null }
  private leader: SideName = 'left'

  /** Lets this side lead the scrolling while it is hovered or focused. Returns a function that ends it. */
  watch(side: SideName, element: HTMLElement | null): (() => void) | undefined {
    if (!element) return undefined
    const stop = new AbortController()
    for (const name of ['pointerenter', 'pointerdown', 'focusin'])
      element.addEventListener(name, () => this.lead(side), { signal: stop.signal, capture: true })
    return () => stop.abort()
  }

  /** Makes a side lead the scrolling. */
  lead(side: SideName): void {
    this.leader = side
  }

  /** Zoom commands for both diagrams: applied to one, which the other follows. */
  readonly lens: Lens = {
    zoom: (factor) => this.controllers[this.leader]?.lens.zoom(factor),
    fit: () => (this.controllers.left ?? this.controllers.right)?.lens.fit(),
    // The moments belong to the left run.
    show: (from, to) => this.controllers.left?.lens.show(from, to),
  }

  take(side: SideName, controller: Controller | null): void {
    this.controllers[side] = controller
    if (controller) controller.onCamera = () => this.align()
    this.align()
  }

  private align(): void {
    const leading = this.controllers[this.leader]
    const following = this.controllers[this.leader === 'left' ? 'right' : 'left']
    if (!leading || !following) return
    const { y, follows } = leading.camera
    if (following.camera.y !== y) following.lookAt(y, follows)
  }

  /** Keeps the visible rows in place after heights above them changed. */
  shift(dy: number): void {
    const leading = this.controllers[this.leader]
    if (leading && dy !== 0) leading.lookAt(leading.camera.y + dy, leading.camera.follows)
  }
}
