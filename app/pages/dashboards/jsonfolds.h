#pragma once

#include <QTextBlock>

namespace mdash::console {

/// Code folding for JSON. Folding a line that opens an object or array hides the lines up to the closing one. The fold state is stored in
/// the document.

[[nodiscard]] bool isFolded(const QTextBlock &line);
[[nodiscard]] bool canFold(const QTextBlock &line);
/// Returns @p line if it can be folded, otherwise the line that opens the enclosing block. Invalid if there is none.
[[nodiscard]] QTextBlock foldHeadOf(const QTextBlock &line);
/// Returns the placeholder for the hidden lines: the title or name found in them.
[[nodiscard]] QString foldLabelOf(const QTextBlock &head);

void fold(QTextDocument &text, QTextBlock head);
/// Shows the hidden lines after or around @p line.
void unfold(QTextDocument &text, QTextBlock line);
/// Returns false if nothing was folded.
bool unfoldAll(QTextDocument &text);

} // namespace mdash::console
