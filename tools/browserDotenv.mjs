// The page uses only dotenv's parser. The rest of that package loads files with Node's modules, for which Vite would
// print warnings. This plugin gives it an empty module instead.
const EMPTY = '\0dotenv-empty'

const emptyNodeModules = {
  name: 'browser-dotenv',
  resolveId: {
    filter: { id: /^(fs|os|path|url)$/ },
    handler: (_id, importer) => (/[\\/]dotenv[\\/]/.test(importer ?? '') ? EMPTY : null),
  },
  load: { filter: { id: /dotenv-empty$/ }, handler: () => 'export {}' },
}

export function browserDotenv() {
  const config = () => ({ optimizeDeps: { rolldownOptions: { plugins: [emptyNodeModules] } } })
  return { ...emptyNodeModules, enforce: 'pre', config }
}
