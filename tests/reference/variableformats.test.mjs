// `${variable:format}` in a title, compared with the formats of @grafana/scenes.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { scenesModule } from './grafana.mjs'
import { TO, useNode } from './kit.mjs'

const node = useNode()
const { formatRegistry } = scenesModule('variables/interpolation/formatRegistry.js')

const WITH_ARGUMENTS = ['join: and ', 'join:', 'join:-:+', 'customqueryparam:host', 'customqueryparam::eq ', 'customqueryparam:a b:c:d']
const FORMATS = [...formatRegistry.list().map(({ id }) => id), ...WITH_ARGUMENTS].filter((id) => id !== 'date')
const STRINGS = ['db-1.example.org:5432', `it's "on" (or\\off)!`, 'a/b?c=d&e#f', '<Größe> [*]', '-40', '+1e3', '1-2']
const VALUES = [...STRINGS, ...STRINGS.map((one) => [one]), STRINGS.slice(0, 3), STRINGS.slice(3)]

function inGrafana(format, value) {
  const [id, ...args] = format.split(':')
  return formatRegistry.get(id).formatter(value, args, { state: { name: 'v' }, getValueText: () => [value].flat().join(' + ') })
}

async function inTitle(name, formats, dashboard) {
  const title = formats.map((format) => `\${${name}:${format}}`).join('¦')
  const { view } = await node.preview({ type: 'text', title }, { dashboard })
  return view.title.split('¦')
}

for (const value of VALUES)
  test(`formats of ${JSON.stringify(value)}`, async () => {
    const variable = { name: 'v', type: 'custom', multi: Array.isArray(value), query: String(value), current: { text: value, value } }
    for (let first = 0; first < FORMATS.length; first += 4) {
      const formats = FORMATS.slice(first, first + 4) // titles are limited in length
      const expected = formats.map((format) => inGrafana(format, value))
      assert.deepEqual(await inTitle('v', formats, { templating: { list: [variable] } }), expected, formats.join(' '))
    }
  })

test('formats of a date', async () => {
  const formats = ['date', 'date:iso', 'date:ms', 'date:seconds', 'date:YYYY-MM-DDTHH:mm:ss', 'date:dddd, MMMM Do YY', 'date:h:mm A']
  assert.deepEqual(
    await inTitle('__to', formats),
    formats.map((format) => inGrafana(format, TO)),
  )
})
