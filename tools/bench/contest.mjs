// Measures a jump to the end of a long run of two competing frameworks. The scenario comes on standard input.
import { readFileSync } from 'node:fs'
import { longestTask, withCpuTime } from './cpuTime.mjs'
import { load, open, row } from './inPage.mjs'

let scenario

export async function benchContest(browser, url) {
  scenario ??= JSON.parse(readFileSync(0, 'utf8'))
  const { context, page } = await open(browser, `${url}#/s/playground?v=1&view=overview`)
  await load(page, scenario, 0)
  const jump = async () => {
    await page.evaluate(() => window.mesoscope.goto(Number.MAX_SAFE_INTEGER))
    await page.waitForFunction(() => !document.querySelector('[aria-busy="true"]'))
    // The panels update after the diagram.
    await page.waitForTimeout(1000)
  }
  const { result: longestMs, cpuMs } = await withCpuTime(page, () => longestTask(page, jump))
  const { record } = await page.evaluate(() => window.mesoscope.getState())
  await context.close()
  return [
    row('contest: records', 'records', record + 1),
    row('contest, jump to the end: longest task', 'ms', longestMs),
    row('contest, jump to the end: processor time', 'ms', cpuMs),
  ]
}
