#pragma once

#include "features/datasources/queries/datasourcequery.h"
#include "features/datasources/queries/infinity/jsoncolumn.h"

namespace mdash {

/// How an Infinity query turns a document into frames.
struct InfinityShape
{
    std::string rootSelector;
    PlainPath root;
    std::vector<JsonColumn> columns; // empty: those of the document
    std::string_view format;
    bool isSimple = false; // the parser that Grafana runs in the browser
    bool hasRowsInObject = false, isColumnar = false;
    CellFormats formats{};
};

[[nodiscard]] Result<std::size_t> infinityRowCount(const JsonValue &page, const InfinityShape &shape);
[[nodiscard]] Result<Frames> infinityFrames(const std::vector<JsonDocument> &pages, const InfinityShape &shape, const DataQuery &query);

} // namespace mdash
