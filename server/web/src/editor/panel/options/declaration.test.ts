import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import type { Setting } from '../../../queries/form/setting'
import { checksOf, schemaPathOf, unsupportedIn } from './declaration'
import { DECLARATIONS, sectionsOf, settingsOf } from './kinds'
import { CALCULATIONS } from './standard'

const declared = Object.entries(DECLARATIONS)

it('gives the server the current declarations (run npx vitest run declaration -u)', async () => {
  const checks = Object.fromEntries(declared.map(([type, declaration]) => [type, checksOf(declaration, CALCULATIONS)]))
  await expect(`${JSON.stringify(checks, null, 1)}\n`).toMatchFileSnapshot('../../../../../../resources/paneloptions.json')
})

function missingInImages(setting: Setting): string[] {
  const { notInImages, items = [], path } = setting
  if (!notInImages) return items.flatMap((item) => missingInImages({ ...item, path: `${path}.*.${item.path}` }))
  const name = schemaPathOf(setting).replace(/^tooltip\..*/, 'tooltip.*')
  return [notInImages === true ? `\`${name}\`` : `\`${name}: ${notInImages}\``]
}

it('gives the manual the options that images ignore (run npx vitest run declaration -u)', async () => {
  const rows = declared.flatMap(([type]) => {
    const names = [...new Set(settingsOf(type).flatMap(missingInImages))].toSorted()
    return names.length > 0 ? [`| \`${type}\` | ${settingsOf(type).every((each) => each.notInImages) ? 'All' : names.join(', ')} |\n`] : []
  })
  const page = join(import.meta.dirname, '../../../../../../docs/reference/panel-details.md')
  const table = /(?<=\| Panel type \| Options that images ignore \|\n.*\n)(\|.*\n)+/
  await expect(readFileSync(page, 'utf8').replace(table, () => rows.join(''))).toMatchFileSnapshot(page)
})

it.each(declared)('declares each option of %s once', (type, declaration) => {
  const paths = [...settingsOf(type).map(schemaPathOf), ...Object.keys(unsupportedIn(declaration))]
  expect(paths.filter((path, at) => paths.indexOf(path) !== at)).toEqual([])
})

it('has a line of help for each option', () => {
  const settings = new Set(declared.flatMap(([type]) => sectionsOf(type)).flatMap((part) => part.settings))
  expect([...settings].filter(({ help }) => !help).map(({ path, label }) => `${path} ${label}`)).toEqual([])
})
