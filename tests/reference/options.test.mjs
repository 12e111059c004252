// Each panel option of `@grafana/schema` either changes what a node computes, or is named in a notice.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { isDeepStrictEqual } from 'node:util'
import { useNode } from './kit.mjs'
import { examplesOf, hasNoEffect, panelsOf, withOption } from './optioncases.mjs'
import { schemaOptions } from './schemaoptions.mjs'

const node = useNode()

/** @type {(view: any, path: string) => boolean} whether a notice names the option, or the object or list that holds it */
function names(view, path) {
  const named = (view.notices ?? []).flatMap(({ text }) => [...text.matchAll(/([\w.*]+) (?:= |is ")/g)])
  return named.some(([, name]) => `${path}.`.startsWith(`${name}.`))
}

/** The settings that change neither the drawing of `panel` nor its notices. */
async function ignoredIn(panel, settings) {
  const [plain, ...views] = await node.views([panel, ...settings.map(({ path, value }) => withOption(panel, path, value))])
  assert.equal(plain.state, 'done', JSON.stringify(plain))
  return settings.filter((_, i) => isDeepStrictEqual(views[i], plain))
}

/** The options that are ignored silently, with those values. If the package declares no default, one value of a choice can be it. */
async function ignoredOptions(type, options) {
  let left = options.flatMap((option) => examplesOf(option).map((value) => ({ path: option.path, value })))
  for (const panel of panelsOf(type)) left = await ignoredIn(panel, left)
  return options.flatMap((option) => {
    const ignored = left.filter(({ path, value }) => path === option.path && value !== option.default && !hasNoEffect(type, path, value))
    const allowed = option.default === undefined && examplesOf(option).length > 1 ? 1 : 0
    return ignored.length > allowed ? [`${type} ${option.path}=${ignored.map(({ value }) => value).join('|')}`] : []
  })
}

let schema
const optionsByType = () =>
  (schema ??= node.get('/api/frontend/settings').then(({ dashboardCapabilities }) => schemaOptions(dashboardCapabilities.panels)))

it('implements or names each option', async () => {
  const ignored = []
  for (const [type, options] of await optionsByType()) ignored.push(...(await ignoredOptions(type, options)))
  assert.ok((await optionsByType()).size >= 21)
  assert.deepEqual(ignored, [])
})

it('names no option that has its default value', async () => {
  for (const [type, options] of await optionsByType()) {
    const declared = options.filter((option) => option.default !== undefined)
    const [view] = await node.views([declared.reduce((panel, one) => withOption(panel, one.path, one.default), panelsOf(type)[0])])
    assert.deepEqual(
      declared.filter(({ path }) => names(view, path)),
      [],
      type,
    )
  }
})
