#pragma once

#include "shell/pageregistry.h"

#include <QJsonObject>

namespace mdash::console {

/// Stores the columns, sort order and filter of each table in a window's pages, including pages that are not created yet.
class TableStateStore final : public QObject
{
public:
    explicit TableStateStore(PageRegistry &pageRegistry);

    /// Includes only the tables that differ from their defaults.
    [[nodiscard]] QJsonObject state() const;
    /// Tables missing from @p state are reset to their defaults.
    void restore(const QJsonObject &state);

private:
    void setResult(Page *page, int rank);
    void apply(const Page &page, const QJsonObject &state) const;

    PageRegistry &m_pageRegistry;
    QJsonObject m_defaults, m_wanted; // by table name
};

} // namespace mdash::console
