#pragma once

#include "frames/alertvalues.h"

#include <memory>

namespace mdash {

namespace tmpl {
struct Template;
}

/// A label or annotation template of a rule, such as `{{ $labels.host }} is at {{ $values.B | humanize }}`. Parsed once and immutable. If
/// the whole template fails to parse or run, each `{{ … }}` that works on its own is expanded, and the others are output as written.
class AlertTemplate
{
public:
    /// `$value` is a number if exactly one of @p queries (refIds) has a value. Otherwise it is the text of all values.
    explicit AlertTemplate(std::string_view text, std::vector<std::string> queries = {});

    [[nodiscard]] std::string expand(const Labels &labels, const AlertValues &values) const;
    /// The first part that cannot be parsed or that exceeds a run limit, or empty if there is none.
    [[nodiscard]] const std::string &unreadable() const { return m_unreadable; }

    /// Sets `$externalURL` for this process. Call it before any thread expands a template.
    static void setRootUrl(std::string url);

private:
    std::string m_text, m_unreadable;
    std::vector<std::string> m_queries;
    std::shared_ptr<const tmpl::Template> m_template; // null for plain text and for a template that cannot be parsed
    bool m_wantsValues = false, m_wantsValueText = false, m_wantsDot = false; // these inputs are built only if the template uses them
};

} // namespace mdash
