// Measures an edit in the page: from the click that submits an app until its first new record is drawn.
import { withCpuTime } from './cpuTime.mjs'
import { quantile, row, spread } from './inPage.mjs'

const RECORD = 20_000

/**
 * Submits an app at the cursor through the dialog. Returns the ms until its first record is drawn, and the main
 * thread's processor time.
 */
async function submit(page) {
  await page.keyboard.press('n')
  const send = page.getByRole('dialog').getByRole('button', { name: 'Submit app' })
  const oldLines = await send.evaluateHandle(async () => {
    const before = window.mesoscope.getState().record
    return new Set((await window.mesoscope.lines(before + 1, before + 3000)).split('\n'))
  })
  const click = () =>
    send.evaluate(async (button, old) => {
      const turn = () => new Promise((resolve) => setTimeout(resolve, 0))
      const isNew = (line) => line.includes('"do":"submitApp"') && !old.has(line)
      const started = performance.now()
      button.click()
      const here = window.mesoscope.getState().record // At a result, the cursor has skipped a few seconds.
      let found
      while (!found) {
        await turn()
        const text = await window.mesoscope.lines(here + 1, here + 40)
        found = text.split('\n').find(isNew)
      }
      await window.mesoscope.goto(JSON.parse(found).i)
      while (document.querySelector('[aria-busy="true"]')) await turn()
      return performance.now() - started
    }, oldLines)
  const { result: drawn, cpuMs } = await withCpuTime(page, click)
  return { drawn, cpuMs }
}

/** Moves the cursor to the next record followed by a pause, so that the app's record is the first one after it. */
async function standBefore(page, record) {
  await page.evaluate(async (from) => {
    const text = await window.mesoscope.lines(from, from + 3000)
    const times = text
      .trimEnd()
      .split('\n')
      .map((line) => JSON.parse(line).at)
    const quiet = times.findIndex((at, k) => (times[k + 1] ?? at) > at + 50)
    await window.mesoscope.goto(from + Math.max(0, quiet))
  }, record)
}

async function several(page, count, recordOf) {
  const found = []
  for (let k = 0; k < count; k += 1) {
    await standBefore(page, recordOf(k, await page.evaluate(() => window.mesoscope.getState().record)))
    found.push(await submit(page))
  }
  return found
}

/** `page`: has opened a run of more than 20,000 records with a Marathon. */
export async function benchEdit(page) {
  // Each edit is after all records seen so far, so the document is edited in place.
  const inPlace = await several(page, 8, (k, seen) => (k === 0 ? RECORD : Math.max(RECORD + 500 * k, seen + 1)))
  // The records after the cursor were already seen, so a branch is created.
  const branches = await several(page, 6, (k) => RECORD - 500 * k)
  const drawn = (all) => all.map((one) => one.drawn)
  const cpuMs = (all) => all.map((one) => one.cpuMs)
  return [
    row('edit at the cursor: processor time', 'ms', quantile(cpuMs(inPlace), 0.5)),
    row('edit as a new branch: processor time', 'ms', quantile(cpuMs(branches), 0.5)),
    ...spread('edit at the cursor, until its first record is drawn', drawn(inPlace)),
    ...spread('edit as a new branch, until its first record is drawn', drawn(branches)),
  ]
}
