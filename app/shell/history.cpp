#include "shell/history.h"

namespace mdash::console {

void NavigationHistory::leave(const PageUrl &here)
{
    constexpr qsizetype maxPlaces = 100;
    if (m_before.size() == maxPlaces)
        m_before.removeFirst();
    m_before.append(here);
    m_after.clear();
}

std::optional<PageUrl> NavigationHistory::move(QList<PageUrl> &from, QList<PageUrl> &to, const PageUrl &here)
{
    if (from.isEmpty())
        return std::nullopt;
    to.append(here);
    return from.takeLast();
}

} // namespace mdash::console
