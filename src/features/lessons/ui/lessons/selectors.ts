/** CSS selectors of the elements that a lesson highlights (its subjects), on the page and in the printed handout. */
import type { Subject } from '#model/lesson/document.ts'
import type { TraceStore } from '#model/trace/store.ts'

/** Selects by an attribute such as `data-agent`; a value that ends in `*` is a prefix. */
export function attributeSelector(kind: string, id: string): string {
  return `[data-${kind}${id.endsWith('*') ? '^' : ''}="${CSS.escape(id.replace(/\*$/, ''))}"]`
}

/** Selects a state of a chart; by default the current one. */
export function stateSelector(state: string | undefined): string {
  return `[data-chart] ${state === undefined ? '[aria-current]' : `[data-chart-state~="${CSS.escape(state)}"]`}`
}

/** Selects a subject in the tracks' heads, the cluster or the order of offers; null for other subjects. */
export function panelSelector(subject: Subject): string | null {
  const { kind } = subject
  if (kind === 'beliefs') return '[data-strips]'
  if (kind === 'app') return `${attributeSelector('app', subject.id)}, ${attributeSelector('framework', subject.id)}`
  return kind === 'agent' || kind === 'task' || kind === 'share' ? attributeSelector(kind, subject.id) : null
}

/** In Flow, a component's box stands for its lane, its state and its share. `records` are those of the row subjects. */
export function flowSelectors(trace: TraceStore, subjects: readonly Subject[], records: readonly number[]): string[] {
  const rows = records.map((record) => {
    const either = [record, trace.sentRecordOf(record)].map((one) => `[data-records~="${one}"]`)
    return `[data-flow] :is(${either.join(', ')})`
  })
  const others = subjects.flatMap((subject) => {
    const { kind } = subject
    const isBox = kind === 'agent' || kind === 'lane' || kind === 'share' || kind === 'state'
    return isBox ? attributeSelector('head', subject.id.replace(/\/.*/, '')) : (panelSelector(subject) ?? [])
  })
  return [...rows, ...others]
}

/** Selects a machine's line in the wide panel. */
export const lineSelector = (id: string): string => `[data-machines] [data-machine-row="${CSS.escape(id)}"]`
