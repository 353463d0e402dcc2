/**
 * How the standalone page (`mesoscope.html`, all of Mesoscope in one file) differs from the served page.
 *
 * It has no files beside it. In a component, show a link to one only if `!IS_STANDALONE`. In static HTML, give the
 * `<a>` the attribute `data-served-only`, and the build of the standalone page removes it.
 */

/** A constant of the build. Tests that run in plain Node have no `import.meta.env`. */
export const IS_STANDALONE = import.meta.env?.MODE === 'standalone'
