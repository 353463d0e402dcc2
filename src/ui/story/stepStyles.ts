/** The styles of the story's steps. In index.html they would delay the first paint, and as a file the first motion. */
import { once } from '#base/once.ts'
import arrows from './arrows.css?inline'
import { element } from './controls.ts'
import end from './end.css?inline'
import map from './map.css?inline'
import told from './told.css?inline'

export const addStepStyles = once(() => document.head.appendChild(element('style', '', map + arrows + told + end)))
