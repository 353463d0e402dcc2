// @vitest-environment happy-dom
import { act, screen } from '@testing-library/react'
import { expect, it } from 'vitest'
import { Cluster } from '../panels/inspect/cluster/Cluster.tsx'
import { renderInApp } from '../render.fixture.tsx'
import { useActionMoment, useShownMoment } from './moment.ts'

function Times() {
  return <output>{`${useShownMoment().at} ${useActionMoment().at}`}</output>
}

it.each(['overview', 'sequence'])(
  'shows a selected row’s moment in the panels and forms until it is deselected: %s',
  async (view) => {
    const ui = (
      <>
        <Times />
        <div data-testid="cluster">
          <Cluster />
        </div>
      </>
    )
    const { app, branch, work } = await renderInApp(ui, { link: `#/s/first-app?v=1&view=${view}` })
    const shown = () => [
      screen.getByRole('status').textContent.split(' ')[0],
      screen.getByTestId('cluster').textContent,
    ]
    const { trace } = branch()
    const sent = [...Array(trace.count).keys()].find(
      (i) => trace.nameAt(i) === 'ResourceOffersMessage' && trace.at[i] > 8400,
    )
    await act(async () => {
      app.playback.seekTime(14_000)
      work()
    })
    const atCursor = shown()
    act(() => app.intents.select({ kind: 'record', ordinal: sent }))
    const arrivedMs = trace.at[trace.outcomeOrdinal[sent]]
    expect(screen.getByRole('status').textContent).toBe(`${arrivedMs} ${arrivedMs}`)
    expect(shown()[1]).not.toBe(atCursor[1])
    act(() => app.playback.deselectRow())
    expect(shown()).toEqual(atCursor)
  },
)
