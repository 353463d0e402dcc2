/** Explains the keys in Marathon's errors: `/cpus: error.min` becomes `/cpus: the value is too small (error.min)`. */
import type { Sentence, Words } from './words.ts'

export function explainErrorKeys({ sentencesOf, say }: Pick<Words, 'sentencesOf' | 'say'>, text: string): string {
  const texts = sentencesOf('jsonErrors')
  return text.replace(/(?<![\w./-])error\.([a-zA-Z]+(?:\.[a-z]+)*)/g, (key, name: string) => {
    const meanings: Readonly<Record<string, Sentence | undefined>> = texts
    const meaning = meanings[`meaning.${name}`] ?? texts.other
    return say(texts.explained, { meaning: say(meaning, {}), key })
  })
}
