import { type runOf, WORDS } from '../diagram/diagram.fixture.ts'
import { DEFAULT_VIEW, type ViewOptions } from '#facts/settings/view.ts'
import { type Moment, momentAt } from './moment.ts'

type Run = ReturnType<typeof runOf>

export function momentAtRecord({ trace, scenario }: Run, ordinal: number, view: Partial<ViewOptions>): Moment {
  return momentAt({ trace, scenario, ordinal, at: trace.at[ordinal] as number }, { ...DEFAULT_VIEW, ...view }, WORDS)
}

/** The moment after each press of Next. */
export function* momentsOfNext(run: Run, view: Partial<ViewOptions>): Generator<Moment> {
  const { nextStop } = run.diagram(view)
  for (let stop = nextStop(-1); stop; stop = nextStop(stop.ordinal)) yield momentAtRecord(run, stop.ordinal, view)
}
