#pragma once

#include <QStringList>

#include <vector>

namespace mdash::console {

/// Where things stand in a text that is being typed, and so need not be good JSON. Positions count characters.

struct CursorPlace
{
    QStringList path; // names of members and numbers of entries; the last is empty where a name is still to come
    bool isName = false; // else a value stands here, or belongs here
    qsizetype begin = 0, end = 0; // of that name or value; equal if there is none
    QString typed; // of it before the position, without the quotation mark
};
[[nodiscard]] CursorPlace cursorPlaceAt(QStringView text, qsizetype position);

struct PanelPlace
{
    qint64 id = 0; // 0: it has none
    QString title;
    qsizetype begin = 0, end = 0;
    friend bool operator==(const PanelPlace &, const PanelPlace &) = default;
};
/// Of a dashboard, classic or of schema v2; in the order of their begins.
[[nodiscard]] std::vector<PanelPlace> panelPlacesIn(QStringView text);

/// Brackets that @p line opens, less those that it closes.
[[nodiscard]] int bracketsOpenedBy(QStringView line);

} // namespace mdash::console
