/** Leads from a weight that gains nothing to the example in which a weight works. */
import { builtIn, titleOf } from '#store/links/builtIn.ts'
import { resumeOrOpenBuiltIn } from '#store/links/opening.ts'
import type { ReactNode } from 'react'
import { Button } from '#ui/widgets/Button.tsx'
import { useApp, useSession, useWords } from '#ui/widgets/context.ts'

const EXAMPLE = 'weights'

export function WeightExampleLink(): ReactNode {
  const { opener } = useApp()
  const { t, lang } = useWords('whatIf')
  const example = useSession(({ base, embed }) => (embed || base === EXAMPLE ? undefined : builtIn(EXAMPLE)))
  if (!example) return null
  return (
    <Button variant="link" data-not-exported onClick={() => void resumeOrOpenBuiltIn(opener, EXAMPLE)}>
      {t('weightExample', { title: titleOf(example, lang) })}
    </Button>
  )
}
