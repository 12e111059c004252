#include "features/datasources/queries/infinity/pagination.h"

#include "base/utf8.h"
#include "features/datasources/queries/datasourcehttp.h"
#include "features/datasources/queries/infinity/jsoncolumn.h"
#include "features/datasources/queries/querymodel.h"

namespace mdash {

Pagination::Pagination(const JsonValue &model, ModelReader &reader)
    : m_mode(reader.choice("pagination_mode", model["pagination_mode"], {"none", "offset", "page", "cursor", "list"}))
{
    if (m_mode.empty() || m_mode == "none")
        return;
    const auto parameter = [&](const std::string &kind, const std::string &standard) {
        const std::string key = "pagination_param_" + kind + "_field_", name = reader.text(key + "name", model[key + "name"]);
        return Parameter{name.empty() ? standard : name, reader.choice(key + "type", model[key + "type"], {"query", "header"}) == "header"};
    };
    const auto number = [&model](const std::string &key, qint64 standard) {
        const qint64 given = integerSetting(model["pagination_" + key]);
        return given > 0 ? std::min<qint64>(given, 1'000'000'000'000) : standard;
    };
    m_position = parameter(m_mode, m_mode);
    m_maxPages = std::min<qint64>(number("max_pages", 1), 100);
    if (m_mode == "list") {
        m_list = model["pagination_param_list_value"].text().split(u',', Qt::SkipEmptyParts);
    } else if (m_mode == "cursor") {
        constexpr std::string_view key = "pagination_param_cursor_extraction_path";
        m_cursorPath = readPlainPath(reader, key, model[key]);
        ++m_maxPages; // the plugin does not count the first
    } else {
        ++m_maxPages;
        m_size = parameter("size", "limit");
        m_pageSize = number("param_size_value", 1'000);
        m_first =
            number("param_" + m_mode + "_value", m_mode == "page" && textSetting(model["pagination_param_page_value"]) != "0" ? 1 : 0);
    }
}

ChosenRequest Pagination::applyTo(ChosenRequest request) const
{
    const auto set = [&request](const Parameter &parameter, const std::string &value) {
        if (!value.empty())
            (parameter.isHeader ? request.pageHeaders : request.pageParameters).emplace_back(parameter.name, value);
    };
    if (isNumbered()) {
        set(m_size, std::to_string(m_pageSize));
        set(m_position, std::to_string(m_first + m_pagesRead * (m_mode == "page" ? 1 : m_pageSize)));
    } else {
        set(m_position, m_mode == "list" ? m_list.value(m_pagesRead).trimmed().toStdString() : m_cursor);
    }
    return request;
}

/// Some servers refuse a page after the last as invalid.
bool Pagination::isPastTheEnd(int status) const
{
    const bool mayHaveEnded = m_hadShortPage || m_pagesRead + 1 == m_maxPages;
    return isNumbered() && m_pagesRead > 0 && (status == 404 || (mayHaveEnded && (status == 400 || status == 416 || status == 422)));
}

bool Pagination::advance(const JsonValue &page, std::size_t rows)
{
    ++m_pagesRead;
    if (m_mode == "cursor") {
        const std::vector<JsonValue> found = m_cursorPath.select(page);
        const std::string next = !found.empty() && (found.front().isString() || found.front().isNumber()) ? textSetting(found.front()) : "";
        return (std::exchange(m_cursor, next) != next || rows > 0) && !next.empty();
    }
    if (!isNumbered())
        return m_pagesRead < m_list.size();
    m_hasGaps |= m_mode == "offset" && m_hadShortPage && rows > 0;
    m_hadShortPage = rows < static_cast<std::size_t>(m_pageSize);
    return rows > 0;
}

} // namespace mdash
