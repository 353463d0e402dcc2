import { type ComponentType, useEffect, useState } from 'react'
import { useApp } from '../widgets/context.ts'
import { type Lazy, lazily } from '../widgets/lazily.tsx'

/** Like `lazily`, but the download starts only once the diagram is first drawn, so that it does not delay that. */
export function lazilyAfterDiagram<P extends object>(load: () => Promise<ComponentType<P>>): Lazy<P> {
  const Loaded = lazily(load)
  let wasDrawn = false
  return function OnceDrawn(props) {
    const { firstDiagramDrawn } = useApp()
    const [isDrawn, setDrawn] = useState(wasDrawn)
    useEffect(() => void firstDiagramDrawn.then(() => setDrawn((wasDrawn = true))), [firstDiagramDrawn])
    return isDrawn ? <Loaded {...props} /> : props.fallback
  }
}
