// Measures first paint, first moving message and first interaction on a throttled mid-range phone: 4× CPU, 1.6 Mbit/s,
// 150 ms round trip, compressed files.
const REPETITIONS = 5
const median = (values) => [...values].sort((a, b) => a - b)[values.length >> 1]

async function once(browser, url) {
  const context = await browser.newContext({ viewport: { width: 390, height: 844 } })
  const page = await context.newPage()
  const client = await context.newCDPSession(page)
  await client.send('Network.enable')
  await client.send('Network.emulateNetworkConditions', {
    offline: false,
    latency: 150,
    downloadThroughput: (1.6 * 1024 * 1024) / 8,
    uploadThroughput: (0.75 * 1024 * 1024) / 8,
  })
  await client.send('Emulation.setCPUThrottlingRate', { rate: 4 })
  await page.goto(url)
  await page.evaluate(async () => {
    while (!window.mesoscope) await new Promise((resolve) => setTimeout(resolve, 10))
    await window.mesoscope.ready
    // A link to the lab opens the Overview, which is ready once it is drawn.
    while (!document.getElementById('story') && !document.querySelector('[data-overview][aria-busy=false]'))
      await new Promise((resolve) => setTimeout(resolve, 10))
  })
  const found = await page.evaluate(async () => {
    const ready = performance.now()
    const at = (name) => performance.getEntriesByName(name)[0]?.startTime
    // The lab has no animated opening: its first message moves when the user plays.
    while (document.getElementById('story') && !at('first message'))
      await new Promise((resolve) => setTimeout(resolve, 10))
    return { paint: at('first-contentful-paint') ?? Number.NaN, message: at('first message') ?? Number.NaN, ready }
  })
  await context.close()
  return found
}

export async function benchLoad(browser, url) {
  // A first run fills the server's cache of compressed files.
  await once(browser, url)
  const runs = []
  for (let k = 0; k < REPETITIONS; k += 1) runs.push(await once(browser, url))
  const lab = `${url}#/s/first-app`
  const labs = []
  for (let k = 0; k < REPETITIONS; k += 1) labs.push(await once(browser, lab))
  const row = (name, value) => ({ bench: 'load', case: name, unit: 'ms', value })
  return [
    row('first paint, mid phone', median(runs.map((run) => run.paint))),
    row('first message in motion, mid phone', median(runs.map((run) => run.message))),
    row('ready for interaction, mid phone', median(runs.map((run) => run.ready))),
    row('lab by a link: ready for interaction, mid phone', median(labs.map((run) => run.ready))),
  ]
}
