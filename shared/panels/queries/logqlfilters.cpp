#include "panels/queries/logqlfilters.h"

#include "base/asciitext.h"
#include "base/utf8.h"

#include <set>

namespace mdash {
namespace {

/// Returns a masked copy of @p query with the same length. Comments become spaces, string contents become quotes, and the braces of
/// `${macro}` become letters.
std::string logQlCodeOf(std::string_view query)
{
    std::string code(query);
    for (std::size_t at = 0; at < code.size(); ++at) {
        const char c = code[at];
        std::size_t end = at + 1;
        if (c == '#') {
            end = query.find('\n', at);
        } else if (query.substr(at).starts_with("${")) {
            end = std::min(query.find('}', at), query.size()) + 1;
        } else if (c == '"' || c == '`' || c == '\'') {
            while (end < query.size() && query[end] != c)
                end += query[end] == '\\' && c != '`' ? 2 : 1;
            ++end;
        } else {
            continue;
        }
        end = std::min(end, code.size());
        code.replace(at, end - at, end - at, c == '#' ? ' ' : c == '$' ? 'v' : '"');
        at = end - 1;
    }
    return code;
}

std::string_view firstLogQlWord(std::string_view code)
{
    code = trimmed(code);
    return {code.begin(), std::ranges::find_if_not(code, isWord)};
}

/// Returns the end of the stage that starts at @p at: the next stage, the range, or the end of the log expression.
std::size_t endOfLogQlStage(std::string_view code, std::size_t at)
{
    for (int depth = 0; at < code.size(); ++at) {
        depth += code[at] == '(' ? 1 : code[at] == ')' ? -1 : 0;
        if (depth < 0 || code[at] == '|' || code[at] == '[' || code[at] == '{')
            break;
    }
    return at;
}

/// Returns the end of the last parser, label filter or label_format of the pipeline at @p at, or 0 if the pipeline has no parser.
std::size_t logQlFilterPlace(std::string_view code, std::size_t at)
{
    static const std::set<std::string_view> parsers{"json", "logfmt", "regexp", "pattern", "unpack"};
    static const std::set<std::string_view> passed{"line_format", "decolorize", "drop", "keep", "unwrap"};
    std::size_t position = 0;
    bool hasParser = false;
    for (at = endOfLogQlStage(code, at); at < code.size() && (code[at] == '|' || code[at] == '[');) {
        const std::size_t end = endOfLogQlStage(code, at + 1);
        const std::string_view stage = code.substr(at + 1, end - at - 1), word = firstLogQlWord(stage);
        const bool isLineFilter = stage.find_first_of("=~>") == 0;
        hasParser = hasParser || (code[at] == '|' && parsers.contains(word));
        if (code[at] == '|' && !isLineFilter && !passed.contains(word))
            position = code.find_last_not_of(" \t\r\n", end - 1) + 1;
        at = end;
    }
    return hasParser ? position : 0;
}

std::set<std::string_view> logQlSelectorLabels(std::string_view selector)
{
    std::set<std::string_view> labels;
    for (std::size_t at = 0; at < selector.size(); at = std::min(selector.find(',', at), selector.size()) + 1) {
        if (const std::string_view label = firstLogQlWord(selector.substr(at)); !label.empty())
            labels.insert(label);
    }
    return labels;
}

} // namespace

std::string withLogQlMatchers(std::string_view query, const std::vector<LogQlMatcher> &matchers)
{
    const std::string masked = logQlCodeOf(query);
    const std::string_view code = masked;
    std::string written;
    std::size_t copied = 0;
    const auto insertAt = [&](std::size_t position, const std::string &text) {
        written.append(query.substr(copied, position - copied)).append(text);
        copied = position;
    };
    for (std::size_t open = code.find('{'), close = 0; (close = code.find('}', open)) != std::string_view::npos;
         open = code.find('{', close)) {
        const std::string_view selector = trimmed(code.substr(open + 1, close - open - 1));
        const std::set<std::string_view> labels = logQlSelectorLabels(selector);
        const std::size_t position = labels.empty() ? 0 : logQlFilterPlace(code, close + 1);
        std::string inSelector, inPipeline;
        for (const LogQlMatcher &matcher : matchers) {
            if (position == 0 || labels.contains(matcher.label))
                inSelector += (inSelector.empty() && (selector.empty() || selector.ends_with(',')) ? "" : ",") + matcher.text;
            else
                inPipeline += " | " + matcher.text;
        }
        insertAt(close, inSelector);
        insertAt(std::max(position, close), inPipeline);
    }
    return written.append(query.substr(copied));
}

} // namespace mdash
