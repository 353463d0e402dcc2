// @vitest-environment happy-dom
import { TraceStore } from '#model/trace/store.ts'
import { act, cleanup, renderHook } from '@testing-library/react'
import { afterEach, expect, it } from 'vitest'
import { AppContext } from '../../../widgets/context.ts'
import { useChart } from './useChart.ts'

const ANSWERED = { ok: true, answer: { states: [] } }

afterEach(cleanup)

async function renderChart(machineId, reply) {
  const scenario = { agents: [], frameworks: [] }
  const session = { current: 'b0', branches: { b0: { trace: new TraceStore(), scenario } } }
  const app = { store: { getState: () => session }, client: { ask: () => Promise.resolve(reply) } }
  const wrapper = ({ children }) => <AppContext value={app}>{children}</AppContext>
  const hook = renderHook(() => useChart(machineId), { wrapper })
  await act(() => Promise.resolve())
  return { ...hook, scenario }
}

it('asks again after a failed reply', async () => {
  expect((await renderChart('retried', { ok: false })).result.current).toBeNull()
  expect((await renderChart('retried', ANSWERED)).result.current).toBe(ANSWERED.answer)
})

it('keeps a cached chart in view when the question changes', async () => {
  await renderChart('cached', ANSWERED)
  const { result, rerender, scenario } = await renderChart('cached', new Promise(() => {}))
  scenario.frameworks.push({ id: 'cached', kind: 'batch' })
  rerender()
  expect(result.current).toBe(ANSWERED.answer)
})
