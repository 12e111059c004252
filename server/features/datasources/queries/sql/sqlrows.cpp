#include "features/datasources/queries/sql/sqlrows.h"

#include "base/utf8.h"
#include "features/datasources/queries/querymodel.h"

#include <cmath>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

std::optional<std::int64_t> parseSqlTime(std::string_view text)
{
    const auto take = [&text](std::string_view marks, std::size_t digits) {
        if (!marks.empty() && text.find_first_of(marks) == 0)
            text.remove_prefix(1);
        int number = 0;
        for (; digits > 0 && !text.empty() && text.front() >= '0' && text.front() <= '9'; --digits, text.remove_prefix(1))
            number = number * 10 + (text.front() - '0');
        return number;
    };
    const int year = take("", 4), month = take("-", 2), day = take("-", 2);
    const std::chrono::year_month_day date = std::chrono::year(year) / month / day;
    const int hour = take(" T", 2), minute = take(":", 2), second = take(":", 2);
    const std::string_view fraction = text.substr(0, text.starts_with('.') ? text.find_first_not_of("0123456789", 1) : 0);
    text.remove_prefix(fraction.size());
    const int sign = text.starts_with('-') ? -1 : 1;
    const int hoursAhead = take("+-Z", 2), minutesAhead = take(":", 2), secondsAhead = take(":", 2);
    if (!date.ok() || !text.empty())
        return std::nullopt;
    const std::chrono::seconds inDay(hour * 3600 + minute * 60 + second - sign * (hoursAhead * 3600 + minutesAhead * 60 + secondsAhead));
    return epochMillisOf(std::chrono::sys_days(date) + inDay) + std::llround(numberInText(fraction.substr(0, 4)).value_or(0) * 1000);
}

void SqlRows::beginResult()
{
    m_table = {};
    m_bytes = 0;
}

void SqlRows::addColumn(std::string_view name, FieldType type)
{
    m_table.fields.push_back(plainField(repairedUtf8(name), Column(m_keepsText && type == FieldType::Number ? FieldType::String : type)));
}

bool SqlRows::beginRow()
{
    if (constexpr std::size_t step = 64u << 10; m_bytes > m_memory.bytes() + step)
        m_charged = m_memory.resize(m_bytes);
    if (m_charged && m_table.rows() < m_maxRows && m_bytes < maxBytes)
        return true;
    const UserText limit =
        m_bytes < maxBytes ? userText("sql.rowLimit", u"the SQL row limit"_s) : userText("sql.sizeLimit", u"the limit of 64 MiB"_s);
    m_table.meta.notices.push_back(
        {"warning",
         userText("sql.resultsLimited", u"Results have been limited to %1 rows because %2 was reached."_s, m_table.rows(), limit)});
    return false;
}

void SqlRows::addCell(std::size_t column, const char *text, std::size_t length)
{
    Column &values = m_table.fields[column].values;
    m_bytes += values.type() == FieldType::String ? sizeof(std::string) + length : std::max(sizeof(double), length + 4);
    if (!text) {
        values.appendNull();
        return;
    }
    const std::string_view cell(text, length);
    switch (values.type()) {
    case FieldType::String: values.append(repairedUtf8(cell)); break;
    case FieldType::Boolean: values.append(cell == "t"); break;
    case FieldType::Number: values.appendNumber(numberInText(cell), cell); break;
    case FieldType::Time: const auto time = parseSqlTime(cell); time ? values.append(*time) : values.appendNull();
    }
}

} // namespace mdash
