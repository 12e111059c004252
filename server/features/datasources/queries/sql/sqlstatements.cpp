#include "features/datasources/queries/sql/sqlstatements.h"

#include "base/asciitext.h"
#include "base/try.h"
#include "base/utf8.h"

#include <QRegularExpression>

#include <array>
#include <set>

using namespace Qt::StringLiterals;

namespace mdash {

namespace {

/// Returns `into outfile` or `into dumpfile` if MySQL might parse that clause in the statement, otherwise empty. @p text and @p code are in
/// lower case.
std::string mySqlFileClause(const std::string &text, const std::string &code)
{
    // MySQL executes some comments, and quoting differs between its modes and versions. If the statement is ambiguous in this way, any
    // occurrence of the words counts.
    const auto has = [&text](const char *mark) { return text.find(mark) != std::string::npos; };
    const bool isAmbiguous =
        std::ranges::any_of(std::array{"/*!", "/*m!", "/*+", "\\\"", "--\x7f"}, has) || code.find_first_of("[$") != std::string::npos;
    for (const char *file : {"outfile", "dumpfile"}) {
        bool isFound = isAmbiguous && text.find(file, text.find("into")) != std::string::npos;
        for (std::size_t at = code.find("into"); at != std::string::npos && !isFound; at = code.find("into", at + 1)) {
            const std::string_view rest = std::string_view(code).substr(at + 4);
            isFound = std::string_view(std::ranges::find_if(rest, isWord), rest.end()).starts_with(file);
        }
        if (isFound)
            return std::string("into ") + file;
    }
    return {};
}

/// The keywords that make @p statement a possible write. Empty if it only reads.
std::string findWriteClause(std::string_view statement, std::string_view code, SqlDialect dialect)
{
    static const std::set<std::string> reading{"select", "with", "values", "table", "show", "explain", "describe", "desc"};
    const std::size_t begin = std::min(code.find_first_not_of(" \t\r\n("), code.size() - 1);
    const std::string_view rest = code.substr(begin);
    const std::string verb = lowered({rest.begin(), std::find_if_not(rest.begin() + 1, rest.end(), isWord)});
    if (dialect == SqlDialect::Postgres)
        return reading.contains(verb) || verb == "set" || verb == "call" ? std::string() : verb;

    const std::string text = lowered(statement);
    if (std::min(text.find("/*!"), text.find("/*m!")) < begin)
        return "/*!";
    if (std::string clause = mySqlFileClause(text, lowered(code)); !clause.empty())
        return clause;
    return reading.contains(verb) ? std::string() : verb;
}

/// Returns @p sql in lower case, with comments and strings replaced by spaces. Keeps quoted names and `$$…$$`.
std::string postgresNamesOf(std::string_view sql)
{
    std::string names = lowered(sql);
    SqlScanner scanner(SqlDialect::Postgres);
    for (char &c : names) {
        const bool isHidden = scanner.isInComment() || scanner.place() == SqlScanner::Place::Text;
        scanner.take(sql[static_cast<std::size_t>(&c - names.data())]);
        c = isHidden ? ' ' : c;
    }
    return names;
}

} // namespace

std::string findReadOnlyReset(std::string_view statement)
{
    static const QRegularExpression ofOtherSetting(uR"(^set_config"?\s*\(\s*'(?!transaction_read_only')[\w.]+'\s*,)"_s);
    constexpr std::size_t maxCallTime = 200;
    const std::string names = postgresNamesOf(statement);
    const auto has = [&names](const char *word) { return names.find(word) != std::string::npos; };
    for (std::size_t at = names.find("set_config"); at != std::string::npos; at = names.find("set_config", at + 1)) {
        if (!ofOtherSetting.match(fromUtf8(lowered(statement.substr(at, maxCallTime)))).hasMatch())
            return "set_config";
    }
    if (has("pg_settings") && has("update")) // its rule calls set_config()
        return "pg_settings";
    for (const char *indirect : {"query_to_xml", "ts_stat", "ts_rewrite", "u&\""}) { // these execute a string or encode a name
        for (std::size_t at = names.find(indirect); at != std::string::npos; at = names.find(indirect, at + 1)) {
            if (at == 0 || !isWord(names[at - 1]))
                return indirect;
        }
    }
    return {};
}

Result<void> checkKnownSqlVerb(std::string_view word)
{
    static const QRegularExpression known(
        u"^(abort|alter|analyze|attach|backup|begin|call|check|checkpoint|cluster|comment|commit|copy|create|deallocate|declare|delete|"
        "detach|discard|do|drop|end|exchange|execute|flush|grant|handler|import|insert|install|into|kill|listen|load|lock|merge|notify|"
        "optimize|parallel|prepare|purge|refresh|reindex|release|rename|repair|replace|reset|restore|revoke|rollback|savepoint|set|"
        "shutdown|start|stop|system|truncate|unlock|update|use|vacuum|xa)$"_s);
    if (!std::ranges::all_of(word, isWord) || fromUtf8(word).toLower().contains(known))
        return {};
    return fail(ErrorCode::InvalidInput,
                userText("sql.unknownStatement", u"Syntax error: expected a statement such as SELECT, got \"%1\""_s, word.substr(0, 40)));
}

tl::unexpected<Error> sqlReadOnlyRejection(std::string_view words)
{
    return fail(
        ErrorCode::Forbidden,
        userText("sql.readOnly",
                 u"db query error: the data source is read-only (allowWrites is off): expected a statement such as SELECT, got %1"_s,
                 fromUtf8(words).left(40).toUpper()),
        u"query.readOnly"_s);
}

Result<std::vector<std::string>> sqlStatementsOf(std::string_view sql, SqlDialect dialect, bool allowsWrites)
{
    if (sql.find('\0') != std::string_view::npos)
        return fail(ErrorCode::InvalidInput, userText("sql.nulCharacter", u"rawSql must not contain the character U+0000"_s));
    const std::string code = sqlCodeOf(sql, dialect);
    std::vector<std::string> statements;
    for (std::size_t begin = 0, end = 0; begin < sql.size(); begin = end + 1) {
        end = std::min(code.find(';', begin), code.size());
        const std::string_view itsCode = std::string_view(code).substr(begin, end - begin);
        if (trimmed(itsCode).empty())
            continue;
        const std::string &statement = statements.emplace_back(sql.substr(begin, end - begin));
        if (const std::string words = findWriteClause(statement, itsCode, dialect); !words.empty() && !allowsWrites) {
            TRY(checkKnownSqlVerb(words));
            return sqlReadOnlyRejection(words);
        }
    }
    return statements;
}

} // namespace mdash
