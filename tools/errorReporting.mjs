// A build step that keeps src/model/errors/reporting.ts out of the scripts that a valid link waits for. The parser gets
// lazyReporting.ts in its place, into which the real module installs itself when it is loaded. The page loads it
// after the first chapter; code that may show an error earlier imports it itself. Used by vite.config.ts.
const PARSER = /\/src\/(model\/(errors\/text|scenario\/(read|parse))|content\/locales\/en\/errors)\.ts$/
const REPORTING = /\/src\/model\/errors\/reporting\.ts$/
const INSTALL = `
import * as reporting from './reporting.ts'
import { install } from './lazyReporting.ts'
install(reporting)`

export function errorReporting() {
  return {
    name: 'error-reporting',
    apply: 'build',
    enforce: 'pre',
    transform: {
      filter: { id: [PARSER, REPORTING] },
      handler: (code, id) => ({
        code: REPORTING.test(id) ? code + INSTALL : code.replace("/reporting.ts'", "/lazyReporting.ts'"),
        map: null,
      }),
    },
  }
}
