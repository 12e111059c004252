import { getDashboard } from '../api/dashboards'
import { errorSentence } from '../ui/errors'
import { toast } from '../ui/toast'
import { download } from './download'

/** The dashboard as it is stored, as a file; without its id, which means nothing on another server. */
export async function exportJson(uid: string): Promise<void> {
  const stored = await getDashboard(uid)
  if (!stored.ok) return toast(errorSentence(stored.error), { state: 'warning' })
  const { dashboard } = stored.value
  return download(
    new Blob([JSON.stringify({ ...dashboard, id: null }, null, 2), '\n'], { type: 'application/json' }),
    String(dashboard['title']),
    'json',
  )
}
