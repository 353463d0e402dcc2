// The animation at the top of the READMEs. The page's clock moves only between frames, so a slow computer drops none.

/** A frame takes about 32 kB, so 2 MB allow about 60 of them. */
const FRAME_MS = 200
const READING_MS = 2600
/** For the way to each part after the first, a multiple of the page's speed. The job's end is left out. */
const SPEEDS = [4, 5, 5, 6, 8, 5, 8, 5, 5]

/** The demo, as a visitor takes it. */
export async function flow({ page, url, save }) {
  await page.clock.install()
  await page.goto(`${url}?lesson=demo`)
  await page.locator('[data-callouts]').waitFor()
  await page.waitForLoadState('networkidle')
  await page.clock.pauseAt(await page.evaluate(() => Date.now() + 1000))
  await page.addStyleTag({ content: ':focus-visible { outline: none !important }' })

  const frames = []
  const hold = async (ms) => frames.push({ still: await page.screenshot({ animations: 'disabled' }), ms })
  const isPlaying = () => page.evaluate(() => window.mesoscope.getState().playing)
  await hold(READING_MS)
  for (const speed of SPEEDS) {
    await page.keyboard.press('PageDown')
    // The worker may first have to simulate the way.
    while (!(await isPlaying())) await page.clock.runFor(10)
    for (;;) {
      await page.clock.runFor(FRAME_MS * speed)
      if (!(await isPlaying())) break
      await hold(FRAME_MS)
    }
    await page.clock.runFor(FRAME_MS)
    await hold(READING_MS)
  }
  save('flow', { frames })
}
