#pragma once

#include <QStringList>

#include <vector>

namespace mdash::console {

/// Locates elements in a text that is being edited and may not be valid JSON. Positions are in characters.

struct CursorContext
{
    QStringList path; // field names and array indices; the last is empty if the name is still missing
    bool isName = false; // false if a value is at the position or is expected there
    qsizetype begin = 0, end = 0; // range of the name or value; empty if there is none
    QString typed; // its text before the position, without the quote
};
[[nodiscard]] CursorContext cursorContextAt(QStringView text, qsizetype position);

struct PanelPosition
{
    qint64 id = 0; // 0 if the panel has no id
    QString title;
    qsizetype begin = 0, end = 0;
    friend bool operator==(const PanelPosition &, const PanelPosition &) = default;
};
/// Returns the panels of a classic or schema v2 dashboard, ordered by start position.
[[nodiscard]] std::vector<PanelPosition> panelPositionsIn(QStringView text);

/// Returns the number of brackets that @p line opens minus the number that it closes.
[[nodiscard]] int bracketsOpenedBy(QStringView line);

} // namespace mdash::console
