// Browsers have their clipboard interface on https and localhost only.
import { t } from './i18n'

function copyByCommand(text: string): boolean {
  const put = (event: ClipboardEvent): void => {
    event.clipboardData?.setData('text/plain', text)
    event.preventDefault()
  }
  document.addEventListener('copy', put)
  const isCopied = document.execCommand('copy')
  document.removeEventListener('copy', put)
  return isCopied
}

/** False where the browser refuses: then the text was shown, selected. */
export async function copyText(text: string): Promise<boolean> {
  try {
    await navigator.clipboard.writeText(text)
    return true
  } catch {
    if (copyByCommand(text)) return true
    prompt(t('share.notCopied'), text)
    return false
  }
}

/** Asks for the text where the clipboard cannot be read. */
export async function pastedText(): Promise<string> {
  try {
    return await navigator.clipboard.readText()
  } catch {
    return prompt(t('share.pasteHere')) ?? ''
  }
}
