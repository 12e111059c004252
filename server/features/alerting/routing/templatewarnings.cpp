#include "features/alerting/routing/templatewarnings.h"

#include "base/utf8.h"
#include "features/alerting/routing/integrationsettings.h"

#include <algorithm>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// Empty if calling @p name produces text, or is meant to produce none.
UserText problemOfCall(const std::string &name, const tmpl::Definitions &definitions)
{
    constexpr qsizetype maxNamed = 5;
    const auto called = definitions.find(name);
    if (called == definitions.end())
        return userText("routing.templateUndefined", u"the template \"%1\" is not defined, so the built-in text is sent"_s, name);
    const auto isBlank = [](const tmpl::Statement &each) { return each.kind == tmpl::Statement::Kind::Text && trimmed(each.text).empty(); };
    if (called->second->file != name || !std::ranges::all_of(called->second->body, isBlank))
        return {};
    QStringList defined;
    for (const auto &[other, definition] : definitions) {
        if (definition->file == name && other != name && defined.size() < maxNamed)
            defined.append(u'"' + fromUtf8(other) + u'"');
    }
    if (defined.isEmpty())
        return userText("routing.templateEmpty", u"the template \"%1\" is empty"_s, name);
    return userText("routing.templateIsGroup", u"\"%1\" is a template group and produces no text: call a template that it defines (%2)"_s,
                    name, defined.join(", "_L1));
}

} // namespace

UserTextList templateWarnings(const StoredIntegration &integration, TemplateLibrary &library)
{
    constexpr qsizetype maxWarnings = 10;
    if (!hasTemplate(integration.settings))
        return {};
    const IntegrationSettings settings(Integration{.type = integration.type, .settings = integration.settings});
    UserTextList warnings;
    for (const IntegrationOption &option : settings.type().options) {
        if (!option.isTemplate() || option.isSecret || !settings.isSet(option.name))
            continue;
        const auto &source = library.read(settings.text(option.name));
        std::set<std::string> called;
        if (source)
            tmpl::addCalledTemplates(called, source->main.body);
        for (const std::string &name : called) {
            const UserText problem = source->definitions.contains(name) ? UserText() : problemOfCall(name, library.definitions());
            if (!problem.isEmpty() && warnings.size() < maxWarnings)
                warnings.append(fromUtf8(option.name) + u": "_s + problem);
        }
    }
    return warnings;
}

} // namespace mdash
