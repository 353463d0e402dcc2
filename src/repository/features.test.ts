import { describe, expect, it } from 'vitest'
import { importsOf, SOURCE_FILES } from './imports.fixture.ts'

/** The only files that may import each feature. They put it into the page, the worker or the command. */
const IMPORTERS = {
  lessons: [
    'content/builtInTexts.ts',
    'store/app.ts',
    'store/commands/commands.ts',
    'store/session/handover.ts',
    'store/session/startAgain.ts',
    'store/startApp.ts',
    'ui/caption/Example.tsx',
    'ui/panels/edit/import/openFiles.ts',
    'ui/panels/share/presentation/Notes.tsx',
    'ui/panels/share/presentation/Presentation.tsx',
    'ui/shell/CaptionOrLesson.tsx',
    'ui/shell/Dialogs.tsx',
    'ui/shell/lazyComponents.tsx',
    'ui/story/labLinks.ts',
    'ui/story/opening/cards.ts',
    'ui/story/opening/course.ts',
    'ui/story/opening/courseHtml.ts',
    'worker/questions.ts',
  ],
  logs: [
    'cli/benchParts.ts',
    'cli/commands/index.ts',
    'cli/scenarioFromFiles.ts',
    'model/import/readText.ts',
    'ui/panels/edit/import/openFiles.ts',
    'ui/shell/Dialogs.tsx',
  ],
  sweep: ['cli/commands/index.ts', 'model/questions.ts', 'ui/shell/Dialogs.tsx', 'worker/questions.ts'],
  whatIf: [
    'model/questions.ts',
    'ui/caption/ResultWhatIf.tsx',
    'ui/pictures/annotations.ts',
    'ui/reader/NextQuestions.tsx',
    'ui/reader/Setup.tsx',
    'ui/reader/WhatIfPage.tsx',
    'ui/shell/lazyComponents.tsx',
    'worker/questions.ts',
  ],
}

/** The layers of a feature that the compiler's projects include. */
const LAYERS = ['model', 'facts', 'narration', 'views', 'analysis', 'content', 'worker', 'store', 'ui', 'cli']

describe('the features', () => {
  const imports = SOURCE_FILES.map((file) => ({ file, imported: importsOf(file) }))

  it('are all listed, and have their files in layers', () => {
    const isPlaced = ([, name, layer]: string[]) => name in IMPORTERS && LAYERS.includes(layer)
    expect(SOURCE_FILES.filter((file) => file.startsWith('features/') && !isPlaced(file.split('/')))).toEqual([])
  })

  it.each(Object.entries(IMPORTERS))('%s is imported by exactly the listed files', (name, allowed) => {
    const isInside = (file: string) => file.startsWith(`features/${name}/`)
    const importers = imports.filter(({ file, imported }) => !isInside(file) && imported.some(isInside))
    expect(importers.map(({ file }) => file).toSorted()).toEqual(allowed)
  })
})
