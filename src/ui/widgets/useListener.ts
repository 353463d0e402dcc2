import { type RefObject, useEffectEvent, useLayoutEffect } from 'react'

type Events = WindowEventMap & DocumentEventMap

/** Listens to a DOM event while the component is mounted. The listener always sees the newest props and state. */
export function useListener<K extends keyof Events>(
  target: Window | Document | Element | RefObject<Element | null> | null,
  type: K,
  listener: (event: Events[K]) => unknown,
  { capture = false } = {},
): void {
  const onEvent = useEffectEvent(listener)
  useLayoutEffect(() => {
    const source = target && 'addEventListener' in target ? target : target?.current
    const handle = (event: Event): unknown => onEvent(event as Events[K]) // -- it has the type that was asked for
    source?.addEventListener(type, handle, capture)
    return () => source?.removeEventListener(type, handle, capture)
  }, [target, type, capture])
}
