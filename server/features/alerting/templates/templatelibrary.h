#pragma once

#include "base/error.h"
#include "base/id.h"
#include "features/alerting/templates/templatetree.h"

#include <set>

namespace mdash {

namespace tmpl {
/// Adds the names that @p body calls with `{{ template … }}`.
void addCalledTemplates(std::set<std::string> &called, const std::vector<Statement> &body);
} // namespace tmpl

/// The notification templates of an organisation, which override the built-in ones. Each is parsed once. Use from one thread.
class TemplateLibrary
{
public:
    using Files = std::vector<std::pair<QString, std::string>>; // name and text

    /// If a name is defined twice, the later definition wins. A file that cannot be parsed defines nothing.
    explicit TemplateLibrary(Files files);
    /// This thread's library for the organisation, re-parsed when @p files have changed. Valid until the next call.
    [[nodiscard]] static TemplateLibrary &of(OrgId orgId, const Files &files);

    [[nodiscard]] const tmpl::Definitions &definitions() const { return m_definitions; }
    /// The error in the first file that cannot be parsed, or empty.
    [[nodiscard]] const std::string &problem() const { return m_problem; }
    /// Parses the template in a setting. The result is valid until the next call.
    [[nodiscard]] const tl::expected<tmpl::Template, tmpl::Failure> &read(const std::string &text);

private:
    Files m_files;
    tmpl::Definitions m_definitions;
    std::string m_problem;
    std::map<std::string, tl::expected<tmpl::Template, tmpl::Failure>> m_settings; // by their text
    std::size_t m_settingsBytes = 0;
};

/// Fails with InvalidInput, naming @p place and the line, if @p text cannot be parsed.
[[nodiscard]] Result<void> checkTemplate(const QString &place, std::string_view text);
/// Wraps @p text in a definition of the template @p name, unless it contains definitions itself.
[[nodiscard]] std::string withDefinition(const QString &name, const std::string &text);

} // namespace mdash
