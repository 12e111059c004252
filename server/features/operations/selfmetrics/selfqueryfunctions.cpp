#include "features/operations/selfmetrics/selfqueryfunctions.h"

#include "base/utf8.h"

#include <QStringList>

#include <algorithm>
#include <array>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

struct NamedFunction
{
    std::string_view name;
    SelfFunction kind;
};
constexpr auto selfFunctions = [] {
    using enum SelfFunction;
    return std::array{
        NamedFunction{"sum", Aggregation},          NamedFunction{"avg", Aggregation},           NamedFunction{"max", Aggregation},
        NamedFunction{"min", Aggregation},          NamedFunction{"count", Aggregation},         NamedFunction{"rate", OverWindow},
        NamedFunction{"increase", OverWindow},      NamedFunction{"irate", OverWindow},          NamedFunction{"delta", OverWindow},
        NamedFunction{"avg_over_time", OverWindow}, NamedFunction{"min_over_time", OverWindow},  NamedFunction{"max_over_time", OverWindow},
        NamedFunction{"sum_over_time", OverWindow}, NamedFunction{"count_over_time", OverWindow}, NamedFunction{"last_over_time", OverWindow},
        NamedFunction{"abs", OfValues},             NamedFunction{"ceil", OfValues},             NamedFunction{"floor", OfValues},
        NamedFunction{"round", OfValues},           NamedFunction{"time", Time}};
}();

} // namespace

SelfFunction selfFunction(std::string_view name)
{
    const auto found = std::ranges::find(selfFunctions, name, &NamedFunction::name);
    return found == selfFunctions.end() ? SelfFunction::Unknown : found->kind;
}

QString selfFunctionNames()
{
    QStringList names;
    for (const NamedFunction &function : selfFunctions)
        names += fromUtf8(function.name);
    return names.join(u", "_s);
}

} // namespace mdash
