#pragma once

#include "base/error.h"
#include "base/json.h"

#include <optional>
#include <vector>

namespace mdash {

/// What a client sends to make or change one. For a change, what is absent stays.
struct CorrelationDraft
{
    QString targetUid;
    std::optional<QString> label, description;
    std::vector<std::pair<std::string, std::string>> config; // members of the config object: name, JSON text
};

enum class CorrelationInput {
    New, // needs a type, a field and a target
    File, // the same, but the type defaults to `query`
    Change,
};

[[nodiscard]] Result<CorrelationDraft> readCorrelationDraft(const JsonValue &root, CorrelationInput input);

} // namespace mdash
