#pragma once

#include "features/alerting/states/alertvalues.h"

#include <memory>

namespace mdash {

namespace tmpl {
struct Template;
}

/// A label or annotation of a rule, with what it inserts: `{{ $labels.host }} is at {{ $values.B | humanize }}`. Read once, immutable.
/// Where the whole cannot be read or fails, each `{{ … }}` that works by itself is expanded, and the others stay as they were written.
class AlertTemplate
{
public:
    /// `$value` is a number where exactly one of @p queries (refIds) has a value; else it is the text of all values.
    explicit AlertTemplate(std::string_view text, std::vector<std::string> queries = {});

    [[nodiscard]] std::string expand(const Labels &labels, const AlertValues &values) const;
    /// The first thing that cannot be read, or that never ends; empty if there is none.
    [[nodiscard]] const std::string &unreadable() const { return m_unreadable; }

    /// What `$externalURL` is in this process. Call it before threads expand anything.
    static void setRootUrl(std::string url);

private:
    std::string m_text, m_unreadable;
    std::vector<std::string> m_queries;
    std::shared_ptr<const tmpl::Template> m_template; // null for plain text, and for what cannot be read
    bool m_wantsValues = false, m_wantsValueText = false, m_wantsDot = false; // else these are not made
};

} // namespace mdash
