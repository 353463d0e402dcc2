// @vitest-environment happy-dom
import { TraceStore } from '#model/trace/store.ts'
import { cleanup, renderHook, waitFor } from '@testing-library/react'
import { afterEach, expect, it } from 'vitest'
import { AppContext } from '../../../widgets/context.ts'
import { useChart } from './useChart.ts'

const ANSWERED = { ok: true, answer: { states: [] } }

afterEach(cleanup)

/** The worker gives these replies in turn, and then none. */
function renderChart(...replies) {
  const scenario = { agents: [], frameworks: [] }
  const session = { current: 'b0', branches: { b0: { trace: new TraceStore(), scenario } } }
  const workers = { ask: async () => replies.shift() ?? new Promise(() => {}), knownReply: () => undefined }
  const app = { store: { getState: () => session }, workers }
  const wrapper = ({ children }) => <AppContext value={app}>{children}</AppContext>
  return { ...renderHook(() => useChart('batch'), { wrapper }), scenario }
}

it('has no chart after a failed reply', async () => {
  const { result } = renderChart({ ok: false })
  await waitFor(() => expect(result.current).toBeNull())
})

it('keeps a chart in view when the question changes', async () => {
  const { result, rerender, scenario } = renderChart(ANSWERED)
  await waitFor(() => expect(result.current).toBe(ANSWERED.answer))
  scenario.frameworks.push({ id: 'batch', kind: 'batch' })
  rerender()
  expect(result.current).toBe(ANSWERED.answer)
})
