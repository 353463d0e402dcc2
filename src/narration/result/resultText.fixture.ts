import { nonEmptyTexts } from '../text/phrases.ts'
import type { Result } from './types.ts'

/** A result as lines of plain text. */
export function resultLines({
  after,
  headline,
  detail,
  phases,
  splits,
  groups,
  rest,
  notes,
  nextOffer,
}: Result): readonly string[] {
  return nonEmptyTexts([
    after,
    headline,
    detail,
    phases.map(({ time, label }) => `[${time} ${label}]`).join(' '),
    ...splits.map(({ label, parts }) =>
      `${label} ${parts.map(({ name, tasks }) => `[${name} ${tasks}]`).join(' ')}`.trim(),
    ),
    ...groups.flatMap(({ heading, lines }) => [
      heading && `${heading}:`,
      ...lines.map(({ name, text }) => `${name}: ${text}`),
    ]),
    rest,
    ...notes,
    nextOffer && `${nextOffer.when} ${nextOffer.why}`,
  ])
}
