#pragma once

#include "client/pageurl.h"

#include <QList>

#include <optional>

namespace mdash::console {

/// The back and forward history of one window. Each entry records the page as the user left it.
class NavigationHistory
{
public:
    void leave(const PageUrl &here);
    /// Returns the entry before or after @p here, if there is one.
    [[nodiscard]] std::optional<PageUrl> back(const PageUrl &here) { return move(m_before, m_after, here); }
    [[nodiscard]] std::optional<PageUrl> forward(const PageUrl &here) { return move(m_after, m_before, here); }
    [[nodiscard]] bool canGoBack() const { return !m_before.isEmpty(); }
    [[nodiscard]] bool canGoForward() const { return !m_after.isEmpty(); }

private:
    static std::optional<PageUrl> move(QList<PageUrl> &from, QList<PageUrl> &to, const PageUrl &here);

    QList<PageUrl> m_before, m_after; // the nearest entry is last
};

} // namespace mdash::console
