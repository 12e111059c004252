import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { parseExact } from '../../api/exactjson'
import { indentedJson } from '../../api/longnumbers'
import type { Result } from '../../api/result'
import { CodeField } from '../../queries/codefield'
import type { Editing } from '../../queries/form/settingfields'
import { Button } from '../../ui/button'
import { t } from '../../ui/i18n'
import { FormDialog, validationFailure } from '../../ui/saving'
import { schemaProblems } from '../document/schema'
import { isObject, textAt, type JsonObject } from '../json'
import { upgradePanel } from '../stored'
import codeIcon from 'icon:code'

async function readPanel(text: string): Promise<Result<JsonObject>> {
  let panel: unknown
  try {
    panel = parseExact(text)
  } catch (problem) {
    return validationFailure(t('edit.noJson', (problem as Error).message))
  }
  if (!isObject(panel) || ['', 'row'].includes(textAt(panel, 'type'))) return validationFailure(t('option.panelExpected'))
  const [problem] = schemaProblems({ title: 'Panel', panels: [panel] })
  return problem ? validationFailure(problem.replace('panels[0].', '')) : upgradePanel(panel)
}

/** Edits the whole panel except its identity and position, for options that have no form. */
export function PanelJson({ value: { id, gridPos, ...panel }, onValue }: Editing): JSX.Element {
  const [text, setText] = useState<string>()
  const title = t('option.panelJson')
  return (
    <>
      <Button small icon={codeIcon} name={title} onClick={() => setText(indentedJson(JSON.stringify(panel)))} />
      {text !== undefined && (
        <FormDialog
          title={title}
          submitLabel={t('option.applyJson')}
          save={() => readPanel(text)}
          onSaved={(next) => onValue({ ...next, id, gridPos })}
          onClose={() => setText(undefined)}
        >
          <div class="edit-json">
            <CodeField language="json" label={t('edit.json')} value={text} onChange={setText} />
          </div>
        </FormDialog>
      )}
    </>
  )
}
