/** Presses Next through a run, and gives each row with its contents. */
import { runOf, WORDS } from '../diagram/diagram.fixture.ts'
import { momentAt } from '../moment/moment.ts'
import { DEFAULT_VIEW, type ViewOptions } from '#facts/settings/view.ts'
import { cardOf } from './cardOf.ts'
import { contentsOf } from './contents.ts'

export const OVERVIEW = { figure: 'overview' } as const

export function contentsAtStops(run: ReturnType<typeof runOf>, depth: Partial<ViewOptions> = OVERVIEW) {
  const { trace, scenario } = run
  const view = { ...DEFAULT_VIEW, ...depth }
  const model = run.diagram(depth)
  const stops = []
  for (let stop = model.nextStop(-1); stop; stop = model.nextStop(stop.ordinal)) {
    const now = { trace, scenario, ordinal: stop.ordinal, at: trace.at[stop.ordinal] as number }
    const { row, chapter } = momentAt(now, view, WORDS, { isArriving: true })
    if (!row) continue
    const request = { ...now, owner: chapter?.owner }
    const contents = contentsOf(request, row)
    stops.push({ request, row, contents, text: contents && cardOf(WORDS, contents, now.at).text })
  }
  return stops
}

export const WEB = { id: '/web', cmd: 'serve', cpus: 1, mem: 512, instances: 3 }
export const submit = (app: object, atMs = 10_000) => ({ atMs, do: 'submitApp', framework: 'marathon', app })

export function playground(actions: readonly object[], untilMs = 30_000, more: object = {}) {
  return runOf({
    version: 1,
    agents: [{ id: 'agent', count: 3, resources: 'cpus:4;mem:4096;disk:20000;ports:[31000-32000]' }],
    frameworks: [{ id: 'marathon', kind: 'marathon' }],
    actions,
    untilMs,
    ...more,
  })
}
