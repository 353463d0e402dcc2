/** Lazy access to `shownDiagram.ts`, which is too large for the lab's entry chunk and loads with the diagram. */
import type * as shownDiagram from './shownDiagram.ts'

export type DiagramCode = typeof shownDiagram

let loaded: DiagramCode | null = null

export function setDiagramCode(code: DiagramCode): void {
  loaded = code
}

/** Null until it is loaded. */
export function diagramCode(): DiagramCode | null {
  return loaded
}

/** Calls `run` at once if the code is loaded, and otherwise as soon as it is. */
export function withDiagram(run: (code: DiagramCode) => void): void {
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
