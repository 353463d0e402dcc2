import type { Formats } from './whyText.ts'

/** "Submit /web (continued)". The label of a sequel may say so already. */
export function continuedLabel({ say, sentencesOf }: Formats, label: string): string {
  const template = sentencesOf('chapterLines')['label.continued']
  return label.endsWith(say(template, { label: '' })) ? label : say(template, { label })
}
