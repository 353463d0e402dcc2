/** Lazy access to `shownDiagram.ts`, which is too large for the page's entry chunk and loads with the diagram. */
import type * as shownDiagram from './shownDiagram.ts'

export type DiagramModule = typeof shownDiagram

let loaded: DiagramModule | null = null

export function setDiagramCode(code: DiagramModule): void {
  loaded = code
}

/** Null until the module is loaded. */
export function diagramModuleIfLoaded(): DiagramModule | null {
  return loaded
}

/** Calls `run` at once if the code is loaded, and otherwise as soon as it is. */
export function whenDiagramLoaded(run: (code: DiagramModule) => void): void {
  if (loaded) return run(loaded)
  import('./shownDiagram.ts').then(
    (code) => {
      setDiagramCode(code)
      run(code)
    },
    // The diagram component is in the same chunk and reports the failed download.
    () => undefined,
  )
}
