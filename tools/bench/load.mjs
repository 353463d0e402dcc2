// Measures first paint, first moving message and first interaction on a throttled mid-range phone: 4× CPU, 1.6 Mbit/s,
// 150 ms round trip, compressed files.
import { gzipSync } from 'node:zlib'
import { serve } from './serve.mjs'

/** Two agents, Marathon, and one app that is submitted at 5 s. */
const OWN_SCENARIO =
  '#/d/hZBLDsIwDESvgmYdibYCRM2KA3AC1EVoDUSQj-IUFqh3R2kBwYrlWG_GHj9w4yjGO1CpoE_skoD2D5gOBFdCIbL4PrYsILShF1psLFtal3WFQb3J6h_ZKByjtnz38TKtuBiXrVZHnc7eQU1RH50tuk3Gu4nXaSegZVEUCp0HQfqDNWkbAr6yfxN1CKDXjXM5-4y2Niu5ModZXdd5EnoZH2DZgqrlSsE4SdqNXaphaIYn?v=1'
/** The step in which the master makes its second offer. */
const STEP = '#/s/first-app?v=1&view=overview&at=235'
/** The default power failure, as Share writes it, without the checksum. */
const SHARED_RESULT =
  '#/s/playground?v=1&at=2148&t=106034&n=TASK_RUNNING&view=overview&h=L3dlYiB3YXMgZG93biBmb3IgODYgcwpBZnRlciBhZ2VudC0xIGxvc3QgcG93ZXI&x=Nc7BCsIwDAbgV5GcK2snXnrzAcQHGD10W6pFm5a2Y8jYu5uKnkK-H5J_GKSAzk7VRyoghg1svRbQSkqpBMwRNJRlDL5eUgIBLtuAa8xP9mCzrY9IzJZDvYGfmbsVR6YptKW8ENPBk_Pk67txWtp5AQED6LPqBXgq1dKE7Kd9F_8KPVeQvwoprphvzrVXd6TK9J1HBbsx5gM'
/** The headline in the first paint, or else in the computed result. */
const HEADLINE = '[data-preview] :is(strong, h1), [data-caption] [data-impact]'
/** A row of the shared result's diagram. While the link's moment is still simulated, the diagram has none. */
const FIGURE = '[data-diagram][aria-busy=false] [data-row]'
const FLOW = '#/s/running-cluster?v=1'
const FLOW_ROW = '[data-flow] [data-records]'
/** How long a visitor looks at the opening page before clicking Watch. */
const READING_MS = 15_000
const NETWORK = { roundTripMs: 150, bytesPerSecond: (1.6 * 1024 * 1024) / 8 }

async function phone(browser, { isServerSlow = false } = {}) {
  const context = await browser.newContext({ viewport: { width: 390, height: 844 } })
  const page = await context.newPage()
  const client = await context.newCDPSession(page)
  await client.send('Emulation.setCPUThrottlingRate', { rate: 4 })
  if (isServerSlow) return page
  await client.send('Network.enable')
  await client.send('Network.emulateNetworkConditions', {
    offline: false,
    latency: NETWORK.roundTripMs,
    downloadThroughput: NETWORK.bytesPerSecond,
    uploadThroughput: (0.75 * 1024 * 1024) / 8,
  })
  return page
}

/**
 * Opens a link, and with `click` presses a button once the page has settled. Returns the time from then until an element
 * matches `selector`, and the gzipped size of the scripts and styles that were first requested meanwhile.
 */
async function untilDrawn(browser, link, selector, { click, ...options } = {}) {
  const page = await phone(browser, options)
  const requested = new Set()
  page.context().on('request', (request) => /\.(js|css)$/.test(request.url()) && requested.add(request.url()))
  let needed = []
  await page.exposeFunction('markDrawn', () => void (needed = [...requested]))
  await page.addInitScript((wanted) => {
    // As on a classroom's server, which has no https.
    delete Navigator.prototype.serviceWorker
    addEventListener('click', () => (window.startMs = performance.now()), { capture: true })
    const observer = new MutationObserver(() => {
      if (!document.querySelector(wanted)) return
      observer.disconnect()
      const ms = performance.now() - (window.startMs ?? 0)
      void window.markDrawn().then(() => (window.drawnMs = ms))
    })
    observer.observe(document, { childList: true, subtree: true })
  }, selector)
  await page.goto(link)
  // The case is a visitor who reads for a fixed time: a build that fetches nothing ahead has no state to wait for.
  if (click) await page.waitForTimeout(READING_MS)
  const earlier = new Set(click ? requested : [])
  if (click) await page.locator(click).click()
  const drawn = await (await page.waitForFunction(() => window.drawnMs)).jsonValue()
  await page.context().close()
  const fresh = needed.filter((file) => !earlier.has(file))
  const files = await Promise.all(fresh.map(async (file) => (await fetch(file)).arrayBuffer()))
  return { drawn, kb: files.reduce((sum, file) => sum + gzipSync(file, { level: 9 }).length, 0) / 1000 }
}

/** The time at which a link on a slow server has painted a text in an element that matches `selector`. */
async function untilText(browser, link, selector) {
  const page = await phone(browser, { isServerSlow: true })
  await page.addInitScript((wanted) => {
    const observer = new MutationObserver(() => {
      if (!document.querySelector(wanted)?.textContent) return
      observer.disconnect()
      requestAnimationFrame(() => setTimeout(() => (window.shownMs = performance.now())))
    })
    observer.observe(document, { childList: true, subtree: true })
  }, selector)
  await page.goto(link, { waitUntil: 'commit' })
  const shownMs = await (await page.waitForFunction(() => window.shownMs, null, { polling: 200 })).jsonValue()
  await page.context().close()
  return shownMs
}

async function once(browser, url) {
  const page = await phone(browser)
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
  await page.context().close()
  return found
}

async function visit(browser, url, slowUrl) {
  const opening = await once(browser, url)
  const lab = await once(browser, `${url}#/s/first-app`)
  const link = await untilDrawn(browser, url + OWN_SCENARIO, '[data-chapter]')
  const shared = await untilDrawn(browser, url + SHARED_RESULT, FIGURE)
  const flow = await untilDrawn(browser, url + FLOW, FLOW_ROW)
  const watch = await untilDrawn(browser, slowUrl, FLOW_ROW, { click: '[data-word=watch]', isServerSlow: true })
  const row = (name, value, unit = 'ms') => ({ bench: 'load', case: name, unit, value })
  return [
    row('first paint, mid phone', opening.paint),
    row('first message in motion, mid phone', opening.message),
    row('ready for interaction, mid phone', opening.ready),
    row('lab by a link: ready for interaction, mid phone', lab.ready),
    row('link with its own scenario: first chapter, mid phone', link.drawn),
    row('link with its own scenario: files before the first chapter', link.kb, 'kB gzip'),
    row('shared link: its figure, mid phone', shared.drawn),
    row('shared link: files before its figure', shared.kb, 'kB gzip'),
    row('link to Flow: first row, mid phone', flow.drawn),
    row('link to Flow: files before the first row', flow.kb, 'kB gzip'),
    row('click on Watch: first row, mid phone, gzip', watch.drawn),
    row('click on Watch: files that were not fetched before', watch.kb, 'kB gzip'),
    row('link to a step: its reason shown, mid phone, gzip', await untilText(browser, slowUrl + STEP, '[data-why]')),
    row(
      'shared link: its headline readable, mid phone, gzip',
      await untilText(browser, slowUrl + SHARED_RESULT, HEADLINE),
    ),
  ]
}

/** Serves the build in `folder`. Each call of `measure` visits it once. */
export async function prepareLoad(browser, folder) {
  const [fast, slow] = [await serve(folder, { brotli: true }), await serve(folder, { network: NETWORK })]
  let isWarm = false
  async function measure() {
    if (!isWarm) {
      // A first visit fills the server's cache of compressed files.
      await once(browser, fast.url)
      await untilText(browser, slow.url + STEP, '[data-why]')
      isWarm = true
    }
    return visit(browser, fast.url, slow.url)
  }
  return { measure, close: () => [fast, slow].forEach((server) => server.close()) }
}
