#include "shell/history.h"

namespace mdash::console {

void PlaceHistory::leave(const PageAddress &here)
{
    constexpr qsizetype mostPlaces = 100;
    if (m_before.size() == mostPlaces)
        m_before.removeFirst();
    m_before.append(here);
    m_after.clear();
}

std::optional<PageAddress> PlaceHistory::move(QList<PageAddress> &from, QList<PageAddress> &to, const PageAddress &here)
{
    if (from.isEmpty())
        return std::nullopt;
    to.append(here);
    return from.takeLast();
}

} // namespace mdash::console
