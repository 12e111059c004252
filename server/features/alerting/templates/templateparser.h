#pragma once

#include "base/error.h"
#include "features/alerting/templates/templatetree.h"

namespace mdash::tmpl {

struct ParseOptions
{
    std::string file; // for errors
    std::vector<std::string_view> variables; // predefined variables, such as "$labels"
    bool isBuiltIn = false;
};

/// Parses Go's text/template language. Unknown functions and variables are parse errors. Unknown fields and templates are run-time errors.
[[nodiscard]] tl::expected<Template, Failure> parse(std::string_view text, const ParseOptions &options = {});

} // namespace mdash::tmpl
