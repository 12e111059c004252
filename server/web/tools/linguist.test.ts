// @vitest-environment node
import { describe, expect, it } from 'vitest'
import { browserPart, formsOf, parseLinguist } from './linguist.mjs'

const file = `<?xml version="1.0"?><TS version="2.1" language="ru"><context><name/>
<message id="a.b"><source>Save</source><translation>Сохранить &amp; &quot;закрыть&quot;</translation></message>
<message id="a.n" numerus="yes"><source>%n nodes</source><translation><numerusform>%n узел</numerusform><numerusform>%n узла</numerusform><numerusform>%n узлов</numerusform></translation></message>
<message id="a.todo"><source>Later</source><translation type="unfinished">Потом</translation></message>
<message id="a.gone"><source>Old</source><translation type="vanished">Старое</translation></message>
<message id="a.unused"><source>Unused</source><translation>Лишнее</translation></message>
</context><context><name>Server</name>
<message><source>%1 stopped.</source><comment>a.b</comment><translation>%1 завершён.</translation></message>
</context><context><name>Console</name>
<message><source>Quit</source><translation>Выход</translation></message>
</context></TS>`

describe('browserPart', () => {
  it('takes finished texts and plural forms only', () => {
    expect(browserPart(parseLinguist(file), new Set(['a.b', 'a.n', 'a.todo', 'a.gone']))).toEqual({
      texts: { 'a.b': 'Сохранить & "закрыть"', 'a.n': ['%n узел', '%n узла', '%n узлов'] },
      sentences: { 'a.b': '%1 завершён.' },
    })
  })
})

describe('formsOf', () => {
  it('follows the order of Qt', () => {
    expect([formsOf('de'), formsOf('zh-Hans'), formsOf('ru')]).toEqual([['one', 'other'], ['other'], ['one', 'few', 'many']])
    expect([formsOf('fr'), formsOf('cs'), formsOf('ar').length]).toEqual([['one', 'other'], ['one', 'few', 'other'], 6])
  })
})
