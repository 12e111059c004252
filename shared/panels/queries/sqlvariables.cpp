#include "panels/queries/sqlvariables.h"

#include "panels/queries/querylexer.h"
#include "panels/variables/interpolateformats.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace mdash {

namespace {

/// Scans everything that it writes, because a value defined in the dashboard may also open quotes.
class SqlWriter
{
public:
    explicit SqlWriter(SqlDialect dialect) : m_scanner(dialect), m_dialect(dialect) {}

    void write(std::string_view text)
    {
        m_sql += text;
        for (const char c : text)
            m_scanner.take(c);
    }

    /// Returns false if @p value is not allowed at this position.
    bool writeValue(const Reference &reference, const ScopeValue &value, const QTimeZone &zone)
    {
        using enum SqlScanner::Place;
        const std::string_view format = reference.format;
        const SqlScanner::Place place = m_scanner.place();
        const bool isList = m_dialect == SqlDialect::ClickHouse ? value.isList || value.all || (value.multi && isAfterIn()) : value.multi;
        const bool requestsStrings = format == "sqlstring" || format == "singlequote" || (format.empty() && isList) ||
                                     (format == "doublequote" && m_dialect == SqlDialect::MySql);
        const std::string text = formatValue(reference.name, value, format.empty() ? "csv" : format, zone);
        if (m_scanner.isInComment() || value.filters)
            write(m_scanner.isInComment() ? " " : "");
        else if (place == Code && requestsStrings && !value.verbatim)
            writeStrings(value.values);
        else if (!value.trusted && !(place == Text ? !m_scanner.isAfterBackslash() : place == Code && staysNumber(text)))
            return false;
        else if (place == Code || place == DollarText || (value.trusted && (value.verbatim || format == "raw")))
            write(text);
        else
            writeEscaped(text);
        return true;
    }

    [[nodiscard]] const std::string &sql() const { return m_sql; }

private:
    /// The copy of a repeated panel has one value, which may as well name a table. After `IN (` it is one of a list.
    [[nodiscard]] bool isAfterIn() const
    {
        static const QRegularExpression list(uR"(\bin\s*[(\[]\s*$)"_s, QRegularExpression::CaseInsensitiveOption);
        return QString::fromUtf8(QByteArrayView(m_sql).last(std::min<qsizetype>(std::ssize(m_sql), 100))).contains(list);
    }

    [[nodiscard]] bool staysNumber(std::string_view text) const
    {
        if (text.starts_with('-') && !m_sql.ends_with('-'))
            text.remove_prefix(1);
        return !m_scanner.isInWord() && !m_sql.ends_with('.') && isAmount(text);
    }

    void writeEscaped(std::string_view text)
    {
        const std::string special = m_scanner.special();
        for (const char c : text)
            write(std::string(special.find(c) == std::string::npos ? 1 : 2, c));
    }

    void writeStrings(const std::vector<std::string> &values)
    {
        if (values.empty())
            write("NULL");
        for (const std::string &value : values) {
            write(&value == values.data() ? "'" : ",'");
            writeEscaped(value);
            write("'");
        }
    }

    SqlScanner m_scanner;
    SqlDialect m_dialect;
    std::string m_sql;
};

} // namespace

Result<std::string> interpolateSql(std::string_view text, const Scope &scope, SqlDialect dialect)
{
    constexpr std::size_t maxSqlLength = 4u << 20;
    SqlWriter writer(dialect);
    std::size_t at = 0;
    while (const auto reference = nextReference(text, at)) {
        const auto value = scope.find(reference->name, reference->path);
        writer.write(text.substr(at, (value ? reference->begin : reference->end) - at));
        if (value && !writer.writeValue(*reference, *value, scope.zone()))
            return refuseTyped(reference->name);
        if (writer.sql().size() > maxSqlLength)
            return fail(ErrorCode::TooLarge,
                        userText("variables.queryTooLong",
                                 u"The query is longer than 4 MiB after its variables are expanded: select fewer values."_s));
        at = reference->end;
    }
    return writer.sql() + std::string(text.substr(at));
}

std::string withConditionalAll(std::string_view text, const Scope &scope)
{
    constexpr std::string_view macro = "$__conditionalAll(";
    constexpr int maxMacros = 1'000; // the backend refuses any that remain
    std::string sql(text), code = sql;
    std::ranges::replace(code, '$', '@'); // so that `$a$b` does not open a string
    code = sqlCodeOf(code, SqlDialect::ClickHouse);
    for (int count = 0; count < maxMacros; ++count) {
        const std::size_t begin = code.rfind("@__conditionalAll(");
        if (begin == std::string::npos || sql[begin] != '$')
            break;
        std::size_t end = begin + macro.size(), comma = 0;
        for (int depth = 0; end < code.size() && (depth > 0 || code[end] != ')'); ++end) {
            depth += int{code[end] == '('} - int{code[end] == ')'};
            comma = depth == 0 && code[end] == ',' ? end : comma;
        }
        if (comma == 0 || end == code.size())
            break;
        const auto reference = nextReference(std::string_view(sql).substr(comma, end - comma), 0);
        const auto value = reference ? scope.find(reference->name) : nullptr;
        const bool isAll = value && (value->all || std::ranges::all_of(value->values, &std::string::empty));
        for (std::string *each : {&sql, &code})
            each->replace(begin, end + 1 - begin, isAll ? "1=1" : each->substr(begin + macro.size(), comma - begin - macro.size()));
    }
    return sql;
}

} // namespace mdash
