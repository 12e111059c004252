// Grafana's published libraries, loaded without a browser.
import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'

process.env.TZ = 'UTC'
const require = createRequire(import.meta.url)

/** `@grafana/data` */
export const data = require('@grafana/data')

/**
 * One ES module of `@grafana/scenes`, whose index needs a browser. The module may import packages only.
 * @param {string} path below dist/esm
 * @returns {Record<string, any>} its exports
 */
export function scenesModule(path) {
  const source = readFileSync(new URL(`node_modules/@grafana/scenes/dist/esm/${path}`, import.meta.url), 'utf8')
  const body = source.replace(/^import (\{[^}]*\}) from ('[^']+')/gm, 'const $1 = load($2)').replace(/^export (?=\{)/m, 'return ')
  const load = (name) => (name === '@grafana/i18n' ? { t: (_id, text) => text } : require(name))
  return new Function('load', body)(load)
}
