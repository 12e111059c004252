// The Clipboard API is available only on https and localhost.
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

/** Returns false if the browser denies access. The text is then shown, selected, for manual copying. */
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

/** Prompts for the text if the clipboard cannot be read. */
export async function pastedText(): Promise<string> {
  try {
    return await navigator.clipboard.readText()
  } catch {
    return prompt(t('share.pasteHere')) ?? ''
  }
}
