/** Components that are loaded right after the first picture, as they are not needed for playing. */
import { type ComponentType, type ReactNode, useEffect, useState } from 'react'
import type { Controller } from '../diagram/controller.ts'
import type { SignInPage } from '../diagram/signs.ts'
import { useApp } from '../widgets/context.ts'
import { lazily } from '../widgets/lazily.tsx'
import type { Closing } from '../widgets/PanelHead.tsx'
import type { Peeked } from './Peek.tsx'

/** Like `lazily`, for components that nobody misses before the run has its first records. */
function onceReady<P extends object>(load: () => Promise<{ default: ComponentType<P> }>): (props: P) => ReactNode {
  const Loaded = lazily(load)
  return function OnceReady(props: P) {
    const { page } = useApp()
    const [isReady, setReady] = useState(false)
    useEffect(() => void page.ready.then(() => setReady(true)), [page])
    return isReady ? <Loaded {...props} /> : null
  }
}

export const Inspector = lazily<Closing>(async () => ({
  default: (await import('../panels/inspector/Inspector.tsx')).Inspector,
}))
export const Apps = lazily(async () => ({ default: (await import('../panels/apps/Apps.tsx')).Apps }))
export const Shares = lazily<Closing>(async () => ({ default: (await import('../panels/shares/Shares.tsx')).Shares }))
export const Capacity = lazily<Closing>(async () => ({
  default: (await import('../panels/capacity/Capacity.tsx')).Capacity,
}))
export const Openers = lazily(async () => ({ default: (await import('./Openers.tsx')).Openers }))
export const PlaceMenu = lazily(async () => ({ default: (await import('../acting/PlaceMenu.tsx')).PlaceMenu }))
export const Sheet = lazily(async () => ({ default: (await import('./Sheet.tsx')).Sheet }))
export const DropPlace = onceReady(async () => ({ default: (await import('./DropPlace.tsx')).DropPlace }))
export const Replaying = lazily(async () => ({ default: (await import('./Replaying.tsx')).Replaying }))
export const SearchBar = lazily(async () => ({ default: (await import('./SearchBar.tsx')).SearchBar }))
export const Concept = lazily(async () => ({ default: (await import('../panels/concept/Concept.tsx')).Concept }))
export const Peek = lazily<{ readonly peeked: Peeked }>(async () => ({ default: (await import('./Peek.tsx')).Peek }))
export const Signs = lazily<{ readonly pointed: SignInPage | 'all'; readonly controller: Controller }>(async () => ({
  default: (await import('./Signs.tsx')).Signs,
}))
export const Compare = lazily<{ readonly other: string }>(async () => ({
  default: (await import('../panels/compare/Compare.tsx')).Compare,
}))
export const DeliveryDrag = onceReady<{ readonly controller: Controller }>(async () => ({
  default: (await import('../panels/delivery/DeliveryDrag.tsx')).DeliveryDrag,
}))
export const LiveBar = lazily(async () => ({ default: (await import('./LiveBar.tsx')).LiveBar }))
export const Speaker = onceReady(async () => ({ default: (await import('./Speaker.tsx')).Speaker }))
export const Tips = onceReady<{ readonly chordText: (chord: string) => string }>(async () => ({
  default: (await import('../widgets/Tip.tsx')).Tips,
}))
export const Tour = onceReady(async () => ({ default: (await import('../panels/tour/Tour.tsx')).Tour }))
export const Briefing = lazily(async () => ({ default: (await import('../panels/briefing/Briefing.tsx')).Briefing }))
export const StoryboardStrip = lazily(async () => ({
  default: (await import('../panels/storyboard/Strip.tsx')).StoryboardStrip,
}))
export const Presentation = lazily(async () => ({
  default: (await import('../panels/presentation/Presentation.tsx')).Presentation,
}))
