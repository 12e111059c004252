import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { plainChoices } from '../../pages/alerting/forms/fields'
import { ENCODINGS, fileText } from '../../pages/import/filetext'
import { Field, SelectField } from '../../ui/field'
import { t } from '../../ui/i18n'
import { toast } from '../../ui/toast'
import { CodeControl, type ControlProps } from './controls'

/** The text is stored in the dashboard and sent with each query. */
const MAX_MIB = 1

export function FileControl(props: ControlProps): JSX.Element {
  const [loaded, setLoaded] = useState(0)
  const [encoding, setEncoding] = useState('UTF-8')
  const load = async (chosen: File | undefined): Promise<void> => {
    if (!chosen) return
    setLoaded(loaded + 1)
    if (chosen.size > MAX_MIB * 2 ** 20) return toast(t('query.fileTooLarge', chosen.name, MAX_MIB), { state: 'warning' })
    const text = fileText(new Uint8Array(await chosen.arrayBuffer()), encoding)
    if (text === undefined) toast(t('query.wrongEncoding', encoding), { state: 'warning' })
    else props.onValue(text)
  }
  return (
    <div class="step-list">
      <CodeControl {...props} />
      <SelectField label={t('query.encoding')} value={encoding} options={plainChoices(ENCODINGS.split(' '))} onValue={setEncoding} />
      <Field label={t('query.loadFile')}>
        {(ids) => <input {...ids} key={loaded} type="file" onChange={(event) => void load(event.currentTarget.files?.[0])} />}
      </Field>
    </div>
  )
}
