import { EXAMPLES } from '#content/scenarios/examples.ts'
import { pageOverviewOf } from '#narration/contest/pageOverview.ts'
import { findOutcomeRecord } from '#narration/pauses/outcome.ts'
import { overviewOfRun } from '#narration/chapters/overview.fixture.ts'
import { WORDS } from '#store/playback/watching.fixture.ts'
import { expect, it } from 'vitest'
import { drawPicture } from './drawPicture.fixture.ts'

it('has the picture that each example’s run gives', async () => {
  const lines = EXAMPLES.map((example) => {
    const { trace, scenario } = overviewOfRun(example.document)
    const overview = pageOverviewOf(trace, scenario, WORDS)
    const ordinal = findOutcomeRecord(overview, { trace, scenario, at: Infinity }, example.pause)
    const picture = drawPicture(example, { trace, scenario, ordinal, at: trace.at[ordinal] })
    return `  '${example.id}': ${JSON.stringify(picture)},`
  })
  const source = `// Written by \`npm run golden\`.
import type { ExampleId } from '#content/scenarios/examples.ts'
import type { Picture } from './picture.ts'

// prettier-ignore
export const PICTURES: Readonly<Record<ExampleId, Picture>> = {
${lines.join('\n')}
}
`
  await expect(source).toMatchFileSnapshot('pictures.ts', '`npm run golden` writes it')
})
