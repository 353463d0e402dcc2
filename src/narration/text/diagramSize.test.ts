import { expect, it } from 'vitest'
import { isTooLargeFor } from './diagramSize.ts'
import { assembleDiagram, DIAGRAM_SYNTAX } from './diagramSyntax.ts'

const { lane, arrow } = DIAGRAM_SYNTAX.plantuml
const diagram = (arrowCount: number, label: string): string =>
  assembleDiagram(DIAGRAM_SYNTAX.plantuml, [
    lane('p0', 'Master'),
    lane('p1', 'Agents'),
    ...Array.from({ length: arrowCount }, () => arrow('p0', 'p1', { isDashed: false, isLost: false }, label)),
  ])

it.each([
  [120, 'ping', false],
  [145, 'ping', true],
  [1, 'ping '.repeat(150), true],
])('knows whether PlantUML cuts off %i arrows: %#', (arrowCount, label, isCut) => {
  expect(isTooLargeFor('plantuml', diagram(arrowCount, label))).toBe(isCut)
})
