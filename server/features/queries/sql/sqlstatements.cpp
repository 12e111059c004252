#include "features/queries/sql/sqlstatements.h"

#include "base/asciitext.h"
#include "base/utf8.h"

#include <set>

using namespace Qt::StringLiterals;

namespace mdash {

namespace {

/// The words for which @p statement does not count as reading; or empty.
std::string whatMayWrite(std::string_view statement, std::string_view code, SqlFlavour flavour)
{
    static const std::set<std::string> reading{"select", "with", "values", "table", "show", "explain", "describe", "desc"};
    const std::size_t begin = std::min(code.find_first_not_of(" \t\r\n("), code.size() - 1);
    const std::string_view rest = code.substr(begin);
    const std::string verb = lowered({rest.begin(), std::find_if_not(rest.begin() + 1, rest.end(), isWord)});
    if (flavour == SqlFlavour::Postgres)
        return reading.contains(verb) || verb == "set" || verb == "call" ? std::string() : verb;

    // In the whole text: MySQL runs some comments, and what is quoted depends on its modes.
    const std::string text = lowered(statement);
    if (std::min(text.find("/*!"), text.find("/*m!")) < begin)
        return "/*!";
    for (const char *file : {"outfile", "dumpfile"}) {
        if (text.find(file, text.find("into")) != std::string::npos)
            return std::string("into ") + file;
    }
    return reading.contains(verb) ? std::string() : verb;
}

} // namespace

Result<std::vector<std::string>> sqlStatementsOf(std::string_view sql, SqlFlavour flavour, bool allowsWrites)
{
    if (sql.find('\0') != std::string_view::npos)
        return fail(ErrorCode::InvalidInput, u"rawSql has the character U+0000: expected text"_s);
    const std::string code = sqlCodeOf(sql, flavour);
    std::vector<std::string> statements;
    for (std::size_t begin = 0, end = 0; begin < sql.size(); begin = end + 1) {
        end = std::min(code.find(';', begin), code.size());
        const std::string_view itsCode = std::string_view(code).substr(begin, end - begin);
        if (trimmed(itsCode).empty())
            continue;
        const std::string &statement = statements.emplace_back(sql.substr(begin, end - begin));
        if (const std::string words = whatMayWrite(statement, itsCode, flavour); !words.empty() && !allowsWrites) {
            return fail(
                ErrorCode::Forbidden,
                u"db query error: the data source is read-only (allowWrites is off): expected a statement such as SELECT, got %1"_s.arg(
                    fromUtf8(words).left(40).toUpper()),
                u"query.readOnly"_s);
        }
    }
    return statements;
}

} // namespace mdash
