import { redactForSharing } from '#content/scenarios/redaction.ts'
import { FIRST_APP } from '#content/scenarios/first-app.ts'
import { PLAYGROUND } from '#content/scenarios/playground.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import { submitOf, withSubmits } from '#model/import/submits.ts'
import { expect, it } from 'vitest'
import { APP_EXAMPLES, exampleAppDocument, exampleFields } from './examples.ts'
import { appFromShortForm } from './shortForm.ts'

it('the example apps need no redaction, so the address of a run with them is a link', () => {
  const scenario = parseScenario(PLAYGROUND).value
  const apps = APP_EXAMPLES.flatMap((example) =>
    [false, true].map((hasHealthCheck) => appFromShortForm({ ...exampleFields(example, scenario), hasHealthCheck })),
  )
  const pod = exampleAppDocument('pod', scenario, new Set())
  expect(redactForSharing(withSubmits(PLAYGROUND, [...apps, pod].map(submitOf))).replaced).toEqual([])
})

it.each(['plain', 'docker', 'crash'])('the example “%s” fits the first lesson’s only agent', (example) => {
  const { cpus, mem, instances } = exampleFields(example, parseScenario(FIRST_APP).value)
  expect(instances * cpus).toBeLessThanOrEqual(1)
  expect(instances * mem).toBe(128)
})
