// @module-tag long
import { flowSheetOf, referenceOf } from '#views/flow/sheet.ts'
import { watching, WORDS } from '#store/playback/watching.fixture.ts'
import { expect, it } from 'vitest'
import { textOfPage } from '../pictures/pageText.ts'

async function afterPowerFailure() {
  const { app, work, branch } = await watching('running-cluster')
  const seek = (atMs: number): void => {
    for (let round = 0; round < 3; round += 1) {
      app.playback.seekTime(atMs)
      work()
    }
  }
  seek(35_000)
  app.intents.act({ do: 'powerOff', agent: 'agent-1' }, '')
  seek(170_000)
  app.store.setState(({ view }) => ({ view: { ...view, figure: 'overview', isFlow: true } }))
  return { app, rows: flowSheetOf(branch()).rows, text: (format) => textOfPage(format, app.store.getState(), WORDS) }
}

it.each(['mermaid', 'plantuml'])('%s has Flow’s headline, its rows and a lifeline for each host', async (format) => {
  const { text, title } = (await afterPowerFailure()).text(format)
  expect(title).toMatch(/^\/db was down for /)
  expect(text.match(/^\s*participant .*agent-\d/gm)).toHaveLength(4)
  expect(text).toMatch(/Power off agent-1[^]*ping 5 of 5: no answer[^]*launch/)
  expect(text).toMatch(/ote over p\d ?: agent-\d: \/web.*fits/)
})

it('ends at a selected row, and explains it', async () => {
  const { app, rows, text } = await afterPowerFailure()
  app.playback.selectRow(referenceOf(rows.find(({ kind }) => kind === 'ping')))
  expect(text('mermaid').title).toMatch(/ping/i)
  expect(text('mermaid').text).toMatch(/Power off agent-1[^]*ping 1 of 5: no answer\n$/)
})

it.each(['mermaid', 'plantuml'])('%s lets the master forward a status after all hosts have sent it', async (format) => {
  const { app, rows, text } = await afterPowerFailure()
  app.playback.selectRow(referenceOf(rows.find(({ kind, lanes }) => kind === 'status' && lanes.length === 3)))
  const counts = [...text(format).text.matchAll(/\/web ×\s(\d) running/g)].map(([, count]) => Number(count))
  expect(counts.slice(-5)).toEqual([1, 1, 1, 3, 3])
})
