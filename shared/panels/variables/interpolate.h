#pragma once

#include "base/error.h"
#include "panels/variables/scope.h"

#include <string>
#include <string_view>
#include <vector>

namespace mdash {

/// The language of the text that values are put into, which says how they are escaped.
enum class QueryLanguage {
    None,
    PromQl,
    LogQl,
    InfluxQl,
    Flux,
    Sql,
    MySql,
    ClickHouseSql,
    Graphite,
    Lucene,
    Expression,
    // The queries of these are forms, whose members are escaped each in its own way. See queries/formvariables.h.
    AlertMatchers,
    LogsQl,
    HttpRequest,
    SpanSearch,
    TraceQl,
    AwsMetrics,
    StaticFrame,
};

/// Replaces `$x ${x} ${x:format} ${x.path} [[x]] [[x:format]]` by the values in @p scope. A name that nobody knows is left as it
/// stands. @p format is used where the text names none: "text" for titles, "glob" for anything else.
[[nodiscard]] std::string interpolate(std::string_view text, const Scope &scope, std::string_view format = "glob");

/// As interpolate(), for the address of a link: each value is percent-encoded for where it stands. Before the path it may be a whole
/// address, in the path several segments, in the query and the fragment one value. Formats that are made for addresses, and `raw`,
/// are left as they are.
[[nodiscard]] std::string interpolateUrl(std::string_view url, const Scope &scope);

/// As interpolate(), for a query: values are escaped for @p language at the place where they stand (inside which quotes,
/// or in none). Fails with Forbidden, naming the variable, where a value that a viewer typed would stand unescaped.
[[nodiscard]] Result<std::string> interpolateQuery(std::string_view text, const Scope &scope, QueryLanguage language);

/// As interpolate(), for a text that chooses something, such as a data source. Fails with Forbidden if a viewer typed a part of it.
[[nodiscard]] Result<std::string> interpolateChoice(std::string_view text, const Scope &scope, std::string_view format = "glob");

/// The first name in @p text whose value a viewer typed; or empty.
[[nodiscard]] std::string_view typedName(std::string_view text, const Scope &scope);

/// The names that @p text refers to, each once, in order; also those that nobody knows.
[[nodiscard]] std::vector<std::string> referencedNames(std::string_view text);

} // namespace mdash
