import { expect, it } from 'vitest'
import { checksOf, schemaPathOf, unsupportedIn } from './declaration'
import { DECLARATIONS, sectionsOf, settingsOf } from './kinds'
import { CALCULATIONS } from './standard'

const declared = Object.entries(DECLARATIONS)

it('gives the server the current declarations (run npx vitest run declaration -u)', async () => {
  const checks = Object.fromEntries(declared.map(([type, declaration]) => [type, checksOf(declaration, CALCULATIONS)]))
  await expect(`${JSON.stringify(checks, null, 1)}\n`).toMatchFileSnapshot('../../../../../../resources/paneloptions.json')
})

it.each(declared)('declares each option of %s once', (type, declaration) => {
  const paths = [...settingsOf(type).map(schemaPathOf), ...Object.keys(unsupportedIn(declaration))]
  expect(paths.filter((path, at) => paths.indexOf(path) !== at)).toEqual([])
})

it('has a line of help for each option', () => {
  const settings = new Set(declared.flatMap(([type]) => sectionsOf(type)).flatMap((part) => part.settings))
  expect([...settings].filter(({ help }) => !help).map(({ path, label }) => `${path} ${label}`)).toEqual([])
})
