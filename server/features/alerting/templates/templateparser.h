#pragma once

#include "base/error.h"
#include "features/alerting/templates/templatetree.h"

namespace mdash::tmpl {

struct ParseOptions
{
    std::string file; // for errors
    std::vector<std::string_view> variables; // that are there from the beginning, such as "$labels"
    bool isBuiltIn = false;
};

/// Reads the language of Go's text/template. Unknown functions and variables are errors here, unknown fields and templates when it runs.
[[nodiscard]] tl::expected<Template, Failure> parse(std::string_view text, const ParseOptions &options = {});

} // namespace mdash::tmpl
