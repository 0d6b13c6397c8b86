/** Hands an export to the learner as a file, which is named after its day if it has no other name. */
export function downloadFile(
  content: string | Blob,
  now: Date,
  name = `lockstep-${now.toISOString().slice(0, 10)}.json`,
): void {
  const link = document.createElement('a');
  link.href = URL.createObjectURL(
    typeof content === 'string' ? new Blob([content], { type: 'application/json' }) : content,
  );
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), 10_000);
}
