/** Creates the command that runs the same search. */
import { shellWord } from '../../share/dialog/curl.ts'
import { type Draft, expressionOf, varyOf } from './draft.ts'

/** File name for a scenario that is not built in, as in the page's export. */
const FILE = 'scenario.json'

export function commandOf(draft: Draft, base: string | null): string {
  const vary = varyOf(draft)
  const words = [
    'npm run -s mesoscope -- sweep',
    base ?? FILE,
    `--seeds ${draft.from.trim()}..${draft.to.trim()}`,
    `--find ${shellWord(expressionOf(draft))}`,
    ...(vary === '' ? [] : [`--vary ${shellWord(vary)}`]),
    '--distinct',
  ]
  return words.join(' ')
}
