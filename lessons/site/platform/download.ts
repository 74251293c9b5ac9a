/** Offers a file for download. */
export function downloadBlob(fileName: string, content: Blob): void {
  const link = document.createElement('a')
  link.href = URL.createObjectURL(content)
  link.download = fileName
  link.click()
  // The browser may first ask where to save the file.
  setTimeout(() => URL.revokeObjectURL(link.href), 60_000)
}
