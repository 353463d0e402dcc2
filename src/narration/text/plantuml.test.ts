import { execFileSync, spawnSync } from 'node:child_process'
import { existsSync } from 'node:fs'
import { FIRST_APP } from '#content/scenarios/first-app.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import { simulate } from '#sim/simulate.ts'
import { describe, expect, it } from 'vitest'
import { componentsOf } from '#facts/trace/components.ts'
import { assembleDiagram, DIAGRAM_SYNTAX } from './diagramSyntax.ts'
import { sequenceDiagram } from './sequence.ts'

/** Names that PlantUML could parse as line ends, markup, functions or quotes. */
const ODD = String.raw`dc1\node2 node__1__a <b>bold **x** //i// "q" %date() ~t $v &#60; a_b [[:alpha:]]+ [1-9]`

/** Titles and notes that PlantUML could parse as a table, a list, a heading, a separator or a comment. */
const LINE_MARKUP = ['| a | b |', '* a', '= a', ': a', '.. a ..', "a /' b '/ c", "' a", '{{ a']

const JAR = '/usr/share/plantuml/plantuml.jar'
const hasPlantuml = existsSync(JAR) && spawnSync('java', ['-version']).status === 0

function drawn(): string {
  const parsed = parseScenario(FIRST_APP)
  if (!parsed.ok) throw new Error('first-app')
  const { trace } = simulate(parsed.value)
  const options = {
    components: componentsOf(parsed.value),
    depth: 1,
    dialect: 'figure',
    words: () => ODD,
    laneName: () => ODD,
  } as const
  return sequenceDiagram('plantuml', trace, options)
}

describe('a run as PlantUML', () => {
  it('escapes markup in names as code points', () => {
    const text = drawn()
    expect(text).toContain(
      'dc1<U+005C>node2 node<U+005F><U+005F>1<U+005F><U+005F>a <U+003C>b>bold'.replace('b>', 'b<U+003E>'),
    )
    expect(text).toContain('a_b')
  })

  it('escapes the double brackets of a hyperlink, and keeps single ones', () => {
    expect(drawn()).toContain('<U+005B><U+005B>:alpha:]]+ [1-9]')
  })

  it.each(LINE_MARKUP)('escapes the markup of the title %j', (title) => {
    expect(DIAGRAM_SYNTAX.plantuml.escaped(title)).not.toMatch(/^[*=:']|\||\.\.|\/'|'\/|\{\{/)
  })

  it.skipIf(!hasPlantuml)('is drawn by PlantUML with unchanged names', () => {
    const { escaped, introduced, lane } = DIAGRAM_SYNTAX.plantuml
    const lines = LINE_MARKUP.map(escaped)
    const titled = lines.map((line) =>
      assembleDiagram(DIAGRAM_SYNTAX.plantuml, [`title ${line}`, ...introduced([lane('p0', 'a')], `a\\n${line}`)]),
    )
    const args = ['-Djava.awt.headless=true', '-jar', JAR, '-tsvg', '-pipe']
    const svg = execFileSync('java', args, { input: drawn() + titled.join(''), encoding: 'utf8' })
    const shown = svg.replaceAll('&lt;', '<').replaceAll('&gt;', '>').replaceAll('&quot;', '"').replaceAll('&amp;', '&')
    expect(shown.replaceAll('\u00a0', ' ')).toContain(ODD)
    for (const text of LINE_MARKUP) expect(shown.replaceAll('\u00a0', ' ').split(`>${text}<`), text).toHaveLength(3)
  })
})
