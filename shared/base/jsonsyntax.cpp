#include "base/jsonsyntax.h"

#include "base/textposition.h"

#include <boost/json/basic_parser_impl.hpp>
#include <boost/json/src.hpp>

#include <cmath>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// Keeps nothing of what Boost's parser reads.
struct JsonDiscarder
{
    using Text = boost::json::string_view;
    using Problem = boost::system::error_code;

    static constexpr std::size_t max_object_size = SIZE_MAX, max_array_size = SIZE_MAX, max_key_size = SIZE_MAX, max_string_size = SIZE_MAX;
    static constexpr auto skip = [](const auto &...) { return true; };
    static constexpr auto on_document_begin = skip, on_document_end = skip, on_object_begin = skip, on_object_end = skip,
                          on_array_begin = skip, on_array_end = skip, on_bool = skip, on_null = skip;
    static constexpr auto skipText = [](Text, const auto &...) { return true; };
    static constexpr auto on_key_part = skipText, on_key = skipText, on_string_part = skipText, on_string = skipText,
                          on_number_part = skipText, on_comment_part = skipText, on_comment = skipText;
    static constexpr auto on_int64 = [](auto, Text, Problem &) { return true; };
    static constexpr auto on_uint64 = on_int64;

    static bool on_double(double number, Text, Problem &problem)
    {
        if (std::isinf(number))
            problem = boost::json::error::exponent_overflow;
        return !problem;
    }
};

UserText jsonProblemText(const boost::system::error_code &problem, std::size_t maxDepth)
{
    using boost::json::error;
    if (problem == error::incomplete)
        return userText("json.incomplete", u"the text ends too early"_s);
    if (problem == error::too_deep)
        return userText("json.tooDeep", u"expected at most %1 levels of nesting"_s, maxDepth);
    if (problem == error::exponent_overflow)
        return userText("json.numberTooLarge", u"expected a number below 1.8e308"_s);
    return userText("json.unexpected", u"unexpected character"_s);
}

} // namespace

std::optional<UserText> firstJsonSyntaxError(std::string_view text, std::size_t maxDepth)
{
    boost::json::parse_options options;
    options.max_depth = maxDepth - 1; // simdjson counts the innermost value too
    boost::json::basic_parser<JsonDiscarder> parser(options);
    boost::system::error_code problem;
    const std::size_t validBytes = parser.write_some(false, text.data(), text.size(), problem);
    if (!problem && validBytes == text.size())
        return std::nullopt;
    const auto [line, column] = positionAfter(text.substr(0, validBytes));
    return userText("json.syntaxError", u"line %1, column %2: %3"_s, line, column, jsonProblemText(problem, maxDepth));
}

} // namespace mdash
