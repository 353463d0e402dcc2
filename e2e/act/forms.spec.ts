import { expect, test } from '../test.ts'

test.use({ contextOptions: { reducedMotion: 'reduce', permissions: ['clipboard-read', 'clipboard-write'] } })

test('a pasted script and pasted variables reach the app unchanged', async ({ mesoscope, page, submit }) => {
  const paste = async (text: string) => {
    await page.evaluate((copied) => navigator.clipboard.writeText(copied), text)
    await page.keyboard.press('ControlOrMeta+v')
  }
  await mesoscope.open()
  await submit.open()
  await submit.field('submit.cmd').selectText()
  await paste('set -e\n# start\nsleep 1000')
  await page.keyboard.type('0')
  await submit.root.getByText('Environment and labels').click()
  await submit.root.getByRole('button', { name: 'Add a variable' }).click()
  await paste('HOST=db # the host\nPASSWORD=a#b')
  await submit.root.getByRole('button', { name: 'Add a label' }).click()
  await paste('"team": "shop",\n  "tier": 3.10')
  await submit.root.getByRole('tab', { name: 'JSON' }).click()
  expect(JSON.parse(await submit.field('submit.json').inputValue())).toMatchObject({
    cmd: 'set -e\n# start\nsleep 10000',
    env: { HOST: 'db', PASSWORD: 'a#b' },
    labels: { team: 'shop', tier: '3.10' },
  })
})
