import { writeFile } from 'node:fs/promises'
import { TEXTS } from '#content/locales/allLanguages.ts'
import { EXAMPLES } from '#content/scenarios/examples.ts'
import { nightlyIf } from '../nightly.ts'
import { Overview } from '../pages/overview.ts'
import { overlappingTexts, readPdf } from '../pages/pdf.ts'
import { expect, test } from '../test.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

const NOTE =
  'Before Thursday, read the diagram, mark the first row at which the outcome is certain, and write down what you would change.'
/** Their figures and steps need more than a page at full size. */
const BEFORE_MERGE = ['no-room', 'crash-loop']

for (const { id } of EXAMPLES) {
  test(`the handout of ${id} prints no text over another${nightlyIf(!BEFORE_MERGE.includes(id))}`, async ({
    mesoscope,
    page,
  }, info) => {
    test.setTimeout(120_000)
    const overview = new Overview(mesoscope)
    await overview.open(`#/s/${id}?v=1`)
    await overview.caption.getByRole('button', { name: 'Watch', exact: true }).click()
    await overview.skipToResult()

    const printAllVariants = async (name: string, expectedText: string): Promise<void> => {
      await mesoscope.run('command.handout')
      await expect(page.getByRole('button', { name: TEXTS.en.handout.print, exact: true })).toBeEnabled()
      for (const hasLines of [false, true]) {
        await page.getByRole('checkbox', { name: TEXTS.en.handout.lines }).setChecked(hasLines)
        for (const format of ['A4', 'Letter']) {
          const file = `${name}${hasLines ? '-lines' : ''}-${format}.pdf`
          const pdf = await page.pdf({ format })
          await writeFile(info.outputPath(file), pdf)
          const pages = await readPdf(pdf)
          // These words are inside the drawing, so its texts are checked too.
          expect(
            pages
              .flat()
              .map(({ text }) => text)
              .join(' '),
            file,
          ).toContain(expectedText)
          expect.soft(overlappingTexts(pages), file).toEqual([])
        }
      }
      await page.keyboard.press('Escape')
    }

    await printAllVariants('plain', 'Simulated with Mesoscope')
    await mesoscope.run('command.share')
    await mesoscope.dialog.getByRole('textbox', { name: mesoscope.word('share.note') }).fill(NOTE)
    await page.keyboard.press('Escape')
    await printAllVariants('note', 'Before Thursday')
  })
}
