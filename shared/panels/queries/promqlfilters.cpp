#include "panels/queries/promqlfilters.h"

#include "base/asciitext.h"
#include "panels/queries/promqlselectors.h"

namespace mdash {

std::string withPromQlMatchers(std::string_view query, std::string_view matchers)
{
    const PromQlTokens tokens(query);
    const auto endOf = [&](std::size_t index) { return tokens.offsetOf(index) + tokens[index].size(); };
    std::map<std::size_t, std::string> insertions;
    for (const PromQlSelector &selector : selectorsOf(tokens)) {
        if (selector.name && !selector.hasBraces())
            insertions[endOf(*selector.name)].append("{").append(matchers).append("}");
        for (std::size_t at = selector.open + 1; at <= selector.close; ++at) {
            const std::string_view before = tokens[at - 1];
            const bool startsMatcher = before == "{" || before == ",";
            if (tokens[at] == "}")
                insertions[tokens.offsetOf(at)].append(startsMatcher ? "" : ",").append(matchers);
            else if (!startsMatcher && lowered(tokens[at]) == "or" && lowered(before) != "or") // each alternative gets the matchers
                insertions[endOf(at - 1)].append(",").append(matchers);
        }
    }
    return tokens.withInsertions(insertions);
}

} // namespace mdash
