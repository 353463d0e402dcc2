/** Name of a layer of the cluster, in the upper left corner of the layer. Layers are shown only in the wide layout. */
import type { ReactNode } from 'react'
import styles from './decide.module.css'
import { useDecideWords } from './decideWords.ts'

export function LayerLabel({ layer }: { readonly layer: 'application' | 'service' | 'core' }): ReactNode {
  const { t } = useDecideWords()
  return (
    <span className={styles.layer} aria-hidden="true">
      {t(`layer.${layer}`)}
    </span>
  )
}
