// Written by `npm run texts`.
import enSteps from './en/steps.ts'
import enStory from './en/story.ts'
import enUnits from './en/units.ts'
import zhSteps from './zh/steps.ts'
import zhStory from './zh/story.ts'
import zhUnits from './zh/units.ts'

export const STORY_TEXTS = {
  en: { steps: enSteps, story: enStory, units: enUnits },
  zh: { steps: zhSteps, story: zhStory, units: zhUnits },
}
