#pragma once

#include "base/json.h"

#include <set>

namespace mdash {
namespace jmespath {
struct Expression;
}

/// A JMESPath expression. Immutable, thread-safe and cheap to copy.
///
/// Where implementations differ, it behaves as go-jmespath, which Grafana uses. Unlike that library, it rejects a call that can never
/// succeed when it is parsed, and visits the fields of an object in the order of their names.
class JmesPath
{
public:
    /// Fails with InvalidInput, which gives the position and what was expected.
    [[nodiscard]] static Result<JmesPath> parse(const QString &expression);
    /// Fails with InvalidInput for a type error, and with TooLarge if the evaluation exceeds a limit.
    /// @p absent receives the fields that the expression looked for in vain, and `*` if it used all fields of @p data.
    [[nodiscard]] Result<JsonDocument> search(const JsonValue &data, std::set<std::string> *absent = nullptr) const;

private:
    explicit JmesPath(std::shared_ptr<const jmespath::Expression> root) : m_root(std::move(root)) {}

    std::shared_ptr<const jmespath::Expression> m_root;
};

} // namespace mdash
