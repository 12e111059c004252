#pragma once

#include <QTextBlock>

namespace mdash::console {

/// Folds of a JSON text: a line that opens an object or a list hides those up to the one that closes it. They belong to the document.

[[nodiscard]] bool isFolded(const QTextBlock &line);
[[nodiscard]] bool canFold(const QTextBlock &line);
/// @p line if it can fold, else the one that opens what it stands in; invalid if there is none.
[[nodiscard]] QTextBlock foldHeadOf(const QTextBlock &line);
/// What stands for the hidden lines: the title or name among them.
[[nodiscard]] QString foldLabelOf(const QTextBlock &head);

void fold(QTextDocument &text, QTextBlock head);
/// Shows the hidden lines after or around @p line.
void unfold(QTextDocument &text, QTextBlock line);
/// False if nothing was folded.
bool unfoldAll(QTextDocument &text);

} // namespace mdash::console
