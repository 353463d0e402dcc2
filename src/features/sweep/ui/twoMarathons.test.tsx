// @vitest-environment happy-dom
// @module-tag long
import { TEXTS } from '#content/locales/allLanguages.ts'
import { makePredicate } from '#features/sweep/analysis/predicate.ts'
import { TypoFinder } from '#features/sweep/analysis/unknownNames.ts'
import { readParameters, variantOf } from '#features/sweep/model/parameters.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import { simulate } from '#sim/simulate.ts'
import { renderInApp } from '#ui/render.fixture.tsx'
import { useSession } from '#ui/widgets/context.ts'
import { act, screen } from '@testing-library/react'
import { expect, it } from 'vitest'
import { SweepDialog } from './SweepDialog.tsx'

const en = TEXTS.en.sweep
const submit = (framework: string, id: string, cpus: number) => ({
  atMs: 3000,
  do: 'submitApp',
  framework,
  app: { id, cmd: './serve', cpus, instances: 1 },
})
/** The second Marathon's /web never fits. */
const DOCUMENT = {
  version: 1,
  agents: [{ id: 'agent', resources: 'cpus:4;mem:4096;ports:[31000-31099]' }],
  frameworks: ['marathon', 'second'].map((id) => ({ id, kind: 'marathon' })),
  actions: [submit('marathon', '/web', 1), submit('second', '/web', 9), submit('second', '/api', 1)],
  untilMs: 60_000,
}

it('waits() measures the app of one Marathon, or of both', () => {
  const { trace } = simulate(parseScenario(DOCUMENT).value)
  const waitsLong = (app: string) => makePredicate(`waits(${app}) > 30s`).value(trace).holds
  expect(['/web', '/web, marathon', '/web,second'].map(waitsLong)).toEqual([true, false, true])
  const typos = new TypoFinder('waits(/web,second) or waits(/api,marathon)')
  typos.watching(makePredicate('waits(/web)').value)(trace)
  expect(typos.unknownNames()).toEqual(['/api,marathon, named in waits(/api,marathon)'])
})

it('instances() varies the app of one Marathon, or of both', () => {
  const counts = (text: string) =>
    variantOf(DOCUMENT, 1, readParameters(text, DOCUMENT).value).actions.map(({ app }) => app.instances)
  expect(counts('instances(/web)=4..4')).toEqual([4, 4, 1])
  expect(counts('instances(/web, second)=4..4,instances(/web,marathon)=2..2,agents=1..1')).toEqual([2, 4, 1])
  expect(readParameters('instances(/api,marathon)=1..2', DOCUMENT).error.code).toBe('parameter')
})

it('the form lists the app of each Marathon', async () => {
  const Slot = () => <SweepDialog key={useSession(({ workspace }) => workspace)} about={null} />
  const { app, user } = await renderInApp(<Slot />)
  await act(async () => app.intents.openDocument(DOCUMENT, { name: '', base: null }))
  const list = (name: string) => screen.getByRole<HTMLSelectElement>('combobox', { name })
  const textsOf = (name: string) => [...list(name).options].map(({ text }) => text)
  expect(textsOf(en.app)).toEqual(['/web (all Marathons)', '/web (marathon)', '/web (second)', '/api'])
  await user.selectOptions(list(en.app), '/web (second)')
  expect(screen.getByLabelText<HTMLInputElement>(en.expression).value).toBe('waits(/web,second) > 10s')
  await user.click(screen.getByRole('button', { name: en.addParameter }))
  await user.selectOptions(list(en.parameter), 'instances of /web (second)')
  expect(screen.getByRole('dialog').textContent).toContain("--vary 'instances(/web,second)=1..8'")
  expect(screen.queryByRole('alert')).toBe(null)
})
