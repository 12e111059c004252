#pragma once

#include <QString>

#include <vector>

namespace mdash {

struct ListFilter
{
    QString query{}; // case-insensitive substring of a name
    qint64 offset = 0;
    qint64 limit = 1'000'000'000;
};

template<class Entry>
struct ListPage
{
    std::vector<Entry> rows;
    qint64 total = 0; // across all pages
};

} // namespace mdash
