#pragma once

#include "features/datasources/queries/infinity/chosenrequest.h"
#include "features/datasources/queries/infinity/plainpath.h"

namespace mdash {

/// How an Infinity query asks for one page after another. Without a mode, there is one page.
class Pagination
{
public:
    Pagination() = default;
    Pagination(const JsonValue &model, ModelReader &reader);

    /// @p request for the current page.
    [[nodiscard]] ChosenRequest applyTo(ChosenRequest request) const;
    /// Goes on after @p page. Returns whether another page may exist.
    bool advance(const JsonValue &page, std::size_t rows);
    [[nodiscard]] bool isAtLimit() const { return m_pagesRead >= m_maxPages; }
    /// Such pages do not say whether they are the last, so the page at the limit is read only to find that out.
    [[nodiscard]] bool isNumbered() const { return m_pageSize > 0; }
    /// Whether the status of the current page says that there is none.
    [[nodiscard]] bool isPastTheEnd(int status) const;
    /// The server's pages are smaller than the steps between the offsets.
    [[nodiscard]] bool hasGaps() const { return m_hasGaps; }

private:
    struct Parameter
    {
        std::string name;
        bool isHeader = false;
    };

    std::string m_mode, m_cursor;
    Parameter m_position, m_size;
    qint64 m_first = 0, m_pageSize = 0, m_maxPages = 1, m_pagesRead = 0;
    bool m_hadShortPage = false, m_hasGaps = false;
    QStringList m_list;
    PlainPath m_cursorPath;
};

} // namespace mdash
