/** Gives the store the diagram's rows. Their code is large and comes with the diagram, after the lab's first script. */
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
    // The diagram, which is in the same file, reports that it could not be loaded.
    () => undefined,
  )
}
