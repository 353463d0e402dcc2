// What the manual's pictures show. Nothing is tested here, so fixed waits are good enough.
import { flow } from './flow.mjs'

/**
 * A scene operates one page, and saves its pictures. `options` are those of Playwright's `newPage`. A translated scene
 * is played in each language.
 */
export const SCENES = {
  flow: { play: flow, isTranslated: true, options: { reducedMotion: 'no-preference' } },
  tutorial: { play: tutorial, isTranslated: true },
  launch: { play: launch, isTranslated: true },
  steps: { play: steps, isTranslated: true, options: { deviceScaleFactor: 1.5 } },
  received: { play: received, isTranslated: true },
  lesson: { play: lesson, isTranslated: true },
  presentation: {
    play: presentation,
    isTranslated: true,
    options: { viewport: { width: 1280, height: 720 }, colorScheme: 'dark' },
  },
  inside: { play: inside, options: { viewport: { width: 1440, height: 900 } } },
  why: { play: why },
}

async function take(page, options) {
  await page.mouse.move(0, 0)
  // Slow panels follow the cursor once a second.
  await page.waitForTimeout(1500)
  await page.waitForFunction(() => !document.querySelector('[aria-busy="true"], [data-if-lost]:not([data-delay-ms])'))
  return { still: await page.screenshot({ animations: 'disabled', ...options }) }
}

async function openLab(page, url) {
  await page.addInitScript(() => {
    localStorage.setItem('mesoscope.view', 'sequence')
  })
  await page.goto(url)
  await page.waitForFunction(() => window.mesoscope)
  await page.evaluate(() => window.mesoscope.ready)
  // Waits for the parts that are loaded after the first picture.
  await page.waitForLoadState('networkidle')
  await page.keyboard.press('Escape')
}

async function nextParts(page, count) {
  for (let n = 0; n < count; n += 1) {
    await page.keyboard.press('PageDown')
    // A part plays to its moment before the next key press. This only paces a picture, and checks nothing.
    await page.waitForTimeout(1000)
  }
}

async function lesson({ page, url, labels, save }) {
  await openLab(page, `${url}?lesson=duplicate`)
  await page.getByRole('region', { name: labels.lesson, exact: true }).waitFor()
  await nextParts(page, 2)
  save('lesson', await take(page))
}

async function presentation({ page, url, labels, save }) {
  await openLab(page, `${url}?lesson=twelve-steps`)
  await page.getByRole('region', { name: labels.lesson, exact: true }).waitFor()
  await page.keyboard.press('Control+k')
  await page.getByRole('dialog').getByRole('searchbox').fill(labels.present)
  await page.keyboard.press('Enter')
  await page.getByRole('toolbar', { name: labels.presentation }).waitFor()
  await nextParts(page, 2)
  await page.keyboard.press('s')
  save('presentation', await take(page))
}

async function inside({ page, url, save }) {
  await openLab(page, `${url}#/s/docker-app?v=1&at=0`)
  await jump(page, 'fork', 'p')
  await page.keyboard.press('ArrowRight')
  save('inside', await take(page))
}

const app = (id, cpus, more) => ({ id, cmd: 'sleep infinity', cpus, mem: 128, ...more })
/** Three agents with one free CPU each, so that an app with two CPUs has to wait. */
const HALF_FREE = {
  version: 1,
  title: 'Half free',
  agents: [{ id: 'node', count: 3, resources: 'cpus:2;mem:2048;ports:[31000-32000]' }],
  frameworks: [{ id: 'marathon', kind: 'marathon' }],
  actions: [
    {
      atMs: 2000,
      do: 'submitApp',
      framework: 'marathon',
      app: app('/small', 1, { instances: 3, constraints: [['hostname', 'UNIQUE']] }),
    },
    { atMs: 12_000, do: 'submitApp', framework: 'marathon', app: app('/big', 2) },
  ],
  untilMs: 20_000,
}

/** Shows the caption of a waiting app, with its fixes. */
async function why({ page, url, save }) {
  await openLab(page, `${url}#/s/first-app?v=1`)
  await page.getByRole('radio', { name: 'Overview' }).click()
  await page.evaluate(async (scenario) => {
    await window.mesoscope.load(scenario)
    await window.mesoscope.lines(0, Number.MAX_SAFE_INTEGER)
    await window.mesoscope.goto(window.mesoscope.getState().records - 1)
  }, HALF_FREE)
  // Waits for the first suggested change.
  await page
    .getByRole('button', { name: /^Lower .*CPU/ })
    .first()
    .waitFor()
  save('why', await take(page))
}

/** Moves the cursor to the first message with a name, presses `keys`, and lets the message arrive. */
async function jump(page, name, keys = '') {
  await page.evaluate(async (wanted) => {
    const lines = (await window.mesoscope.lines(0, Number.MAX_SAFE_INTEGER)).trim().split('\n')
    const found = lines.findIndex((line) => line.includes(`"name":"${wanted}"`) && line.includes('"type":"sent"'))
    await window.mesoscope.goto(Math.max(0, found))
  }, name)
  for (const key of [...keys, 'ArrowRight']) await page.keyboard.press(key === 'p' ? 'Shift+P' : key)
}

const press = (page, name) => page.getByRole('button', { name }).first().click()

/** Presses a button, and waits until playback has paused at the result. */
async function playTo(page, name) {
  await press(page, name)
  await page.waitForFunction(() => window.mesoscope.getState().playing)
  await page.waitForFunction(() => !window.mesoscope.getState().playing, null, { timeout: 120_000 })
}

const clickRow = (page, label) => page.locator('[data-diagram]').getByText(label, { exact: true }).click()
const clickStep = (page, step) => page.locator('.row .step', { hasText: String(step) }).click()

/** The lab at the result of a launch from a Docker image. */
async function launch({ page, url, labels, save }) {
  await page.goto(`${url}#/s/playground`)
  await page.getByText('Docker', { exact: true }).click()
  await playTo(page, labels.submit)
  save('launch', await take(page))
}

/** The exported figure of the playground's launch. It is the handout's, which has steps 1 to 3 too. */
async function steps({ page, url, labels, save }) {
  await page.goto(`${url}#/s/playground`)
  await playTo(page, labels.submit)
  await press(page, labels.share)
  await page.locator('[role=dialog] summary').last().click() // More
  await press(page, labels.handout)
  await page.getByRole('button', { name: labels.print, disabled: false }).waitFor()
  const figure = await page.locator('article figure image').getAttribute('href')
  await page.goto('about:blank')
  // The figure's first line continues the handout's title, and is cropped.
  await page.setContent(
    `<p style="width: fit-content; overflow: hidden"><img style="margin-top: -26px" src="${figure}">`,
  )
  save('steps', { still: await page.locator('p').screenshot() })
}

/** A link from Share, as a new profile opens it on a laptop and on a phone. */
async function received({ page, url, lang, labels, save }) {
  await page.goto(`${url}#/s/playground`)
  await playTo(page, labels.submit)
  await playTo(page, labels.powerOff)
  await press(page, labels.share)
  const dialog = page.getByRole('dialog')
  await dialog.getByLabel(labels.runTitle, { exact: true }).fill(labels.question)
  await dialog.getByLabel(labels.note).fill(labels.remark)
  const field = dialog.getByLabel(labels.link, { exact: true })
  // The note was typed last, so a link that has it has the title too.
  await page.waitForFunction((input) => input.value.includes('say='), await field.elementHandle())
  const link = await field.inputValue()
  const screens = []
  for (const width of [1180, 390]) {
    const options = { viewport: { width, height: 720 }, locale: lang, reducedMotion: 'reduce', serviceWorkers: 'block' }
    const reader = await page.context().browser().newPage(options)
    await reader.goto(link)
    await reader.locator('[data-shared-setup]').waitFor()
    const { still } = await take(reader)
    screens.push(`<img src="data:image/png;base64,${still.toString('base64')}">`)
    await reader.close()
  }
  await page.goto('about:blank')
  await page.setContent(`<style>${DEVICES}</style><p>${screens.join('')}`)
  save('received', { still: await page.locator('p').screenshot() })
}

const DEVICES = `
  p { display: flex; gap: 24px; width: max-content; padding: 16px }
  img { border: 6px solid #2b3040; border-radius: 14px }
  img + img { border-radius: 28px }`

/** Follows docs/guide.md. The README shows the picture `result` too. */
async function tutorial({ page, url, lang, labels, save }) {
  await page.goto(url, { waitUntil: 'networkidle' })
  await page.getByRole('link', { name: labels.ownApp }).click()
  await page.getByRole('button', { name: labels.submit }).waitFor()
  save('submit', await take(page))
  await playTo(page, labels.submit)
  await press(page, labels.stepThrough)
  await clickRow(page, labels.accept)
  save('step', await take(page))
  await page.locator('[data-lane=master]').getByRole('button').click()
  await page.locator('[data-machines]').waitFor()
  await clickStep(page, 8)
  save('machines', await take(page))
  await press(page, labels.close)
  while (!(await page.locator('[data-result]').isVisible())) {
    await press(page, labels.next)
    // Lets the step finish, so that Next does not pass the result. This only paces a picture.
    await page.waitForTimeout(1000)
  }
  await playTo(page, labels.powerOff)
  save('result', await take(page))
  const clip = { ...(await page.getByRole('contentinfo').boundingBox()), width: 1050 }
  if (lang === 'en') save('timeline', await take(page, { clip }))
  await press(page, labels.whatIf)
  await page.getByLabel(labels.value, { exact: true }).fill('3')
  await page.keyboard.press('Tab')
  await page.locator('[data-what-if]:not([aria-busy="true"]) [data-chosen][data-value="3"]').waitFor()
  await page.evaluate(() => document.activeElement.blur())
  save('what-if', await take(page))
  await press(page, labels.done)
  await press(page, labels.startAgain)
  await playTo(page, labels.submit)
  await clickStep(page, 7)
  await press(page, labels.breakIt)
  for (const name of labels.crashMaster) await page.getByRole('menuitem', { name }).click()
  await page.locator('[data-paused]').waitFor({ state: 'attached' })
  save('interrupted', await take(page))
  await playTo(page, labels.restartMaster)
}
