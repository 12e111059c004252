#pragma once

#include "client/pageaddress.h"

#include <QList>

#include <optional>

namespace mdash::console {

/// Where a person has been in one window. Each place is kept as it was left.
class PlaceHistory
{
public:
    void leave(const PageAddress &here);
    /// The place before or after @p here; nothing if there is none.
    [[nodiscard]] std::optional<PageAddress> back(const PageAddress &here) { return move(m_before, m_after, here); }
    [[nodiscard]] std::optional<PageAddress> forward(const PageAddress &here) { return move(m_after, m_before, here); }
    [[nodiscard]] bool canGoBack() const { return !m_before.isEmpty(); }
    [[nodiscard]] bool canGoForward() const { return !m_after.isEmpty(); }

private:
    static std::optional<PageAddress> move(QList<PageAddress> &from, QList<PageAddress> &to, const PageAddress &here);

    QList<PageAddress> m_before, m_after; // the nearest last
};

} // namespace mdash::console
