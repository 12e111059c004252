import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { object, record, unknown } from '../../api/decode'
import { requestExact } from '../../api/exactjson'
import { indentedJson } from '../../api/longnumbers'
import { Button } from '../../ui/button'
import { errorSentence } from '../../ui/errors'
import { TextField } from '../../ui/field'
import { t, translated } from '../../ui/i18n'

/** Accepts a plain ID or the URL of the dashboard's page. */
const idIn = (text: string): string | undefined => /(?:^|\/dashboards\/)([1-9]\d{0,9})(?:$|[-/?#])/.exec(text.trim())?.[1]

/** Fetches a dashboard from grafana.com through the server and passes on its JSON. */
export function ImportById({ onLoaded }: { onLoaded: (json: string) => void }): JSX.Element {
  const [typed, setTyped] = useState('')
  const [{ busy, error }, setState] = useState<{ busy?: boolean; error?: string }>({})
  const load = async (event: Event): Promise<void> => {
    event.preventDefault()
    const id = idIn(typed)
    if (!id) return setState({ error: t('import.idExpected') })
    setState({ busy: true })
    const response = await requestExact(`api/gnet/dashboards/${id}`, object({ json: record(unknown) }), { patient: false })
    if (response.ok) {
      onLoaded(indentedJson(JSON.stringify(response.value.json)))
      return setState({})
    }
    // The server's own message describes the response from grafana.com.
    const isExplained = response.error.traceId !== undefined && [404, 413, 502, 504].includes(response.error.status)
    return setState({
      error: isExplained ? await translated(response.error.message, response.error.translation) : errorSentence(response.error),
    })
  }
  return (
    <form class="import-by-id" onSubmit={(event) => void load(event)} noValidate>
      <TextField
        label={t('import.byId')}
        placeholder={t('query.example', '1860')}
        value={typed}
        onValue={setTyped}
        error={error}
        autocomplete="off"
      />
      <Button type="submit" label={t('import.load')} busy={busy ?? false} />
    </form>
  )
}
